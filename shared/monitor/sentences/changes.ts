/** Words the changes of the cluster. Each text is in the past tense, and has no full stop at its end. */

import type { NameOf } from '../../core/text/names.ts';
import { formatAll } from '../../core/text/plural.ts';
import { switchedParts } from '../../runtime/sentences/events.ts';
import { shortenDurations } from '../../scenarios/text.ts';
import { type Change, type Cut, syncSwitchOf } from '../facts/episodes.ts';
import type { Journal } from '../facts/journal.ts';
import type { CommandNote, ConsoleEvent, ConsoleEventOf } from '../facts/records.ts';
import { sidesOf } from '../journal/sides.ts';
import { titleOf } from './algorithms.ts';
import { toWebSentence } from './events.ts';
import { formatSigned, formatTimeSpan } from './format.ts';

const maxNames = 3;

export const partNames: Readonly<Record<(typeof switchedParts)[number], string>> = {
  election: 'the election algorithm',
  mode: 'the election mode',
  clock: 'the clock algorithm',
  discipline: 'the clock discipline',
  mutex: 'the lock',
  period: 'the period',
  sync: 'the synchronisation',
};

const listNames = (ids: readonly number[], nameOf: NameOf): string =>
  formatAll(ids.toSorted((a, b) => a - b).map(nameOf));
const linkEventsIn = (events: readonly ConsoleEvent[]): readonly ConsoleEventOf<'link.shaped'>[] =>
  events.filter((event) => event.kind === 'link.shaped');

const isJump = (event: ConsoleEvent) => event.kind === 'clock.fault' && event.fault === 'step';

/** A few words for a label or a title, such as `master crashed`. */
export function describeChange(change: Change, nameOf: NameOf): string {
  const { kind, nodes, ended = [] } = change;
  const subject = nodes.length > maxNames ? `${nodes.length} nodes` : formatAll(nodes.map(nameOf));
  switch (kind) {
    case 'partitioned':
      return 'The network was partitioned';
    case 'healed':
      return linkEventsIn(ended).some(({ verb }) => verb === 'partition')
        ? 'The partition ended'
        : 'A link fault ended';
    case 'link-fault':
      return 'A link fault began';
    case 'clock-fault': {
      const clocks = nodes.length === 1 ? `${subject}’s clock` : `${nodes.length} clocks`;
      return `${clocks} ${change.events.every(isJump) ? 'jumped' : 'changed'}`;
    }
    case 'switched':
      return labelSwitch(change);
    case 'command':
      return describeCommands(change, nameOf);
    default:
      return describeNodes(change, subject);
  }
}

function describeNodes({ kind, nodes, commands }: Change, subject: string): string {
  const were = `${subject} ${nodes.length === 1 ? 'was' : 'were'}`;
  if (kind === 'started' && nodes.length > 1) return 'The cluster started';
  if (commands?.[0]?.verb === 'stall') return `${were} stalled`;
  if (kind === 'paused') return `${were} paused`;
  return `${subject} ${kind === 'unreachable' ? 'became unreachable' : kind}`;
}

const forSpan = (us: number | null | undefined): string => (us == null ? '' : ` for ${formatTimeSpan(us)}`);

/** The commands of one action, if no event shows their effect. */
function describeCommands({ commands = [], nodes }: Change, nameOf: NameOf): string {
  const were = `${listNames(nodes, nameOf)} ${nodes.length === 1 ? 'was' : 'were'}`;
  const verb = commands[0]?.verb;
  if (verb === 'enter' && nodes.length > 0) return `${were} told to request the lock`;
  if (verb === 'elect' && nodes.length > 0) return `${were} told to start an election`;
  return [...new Set(commands.map(describeCommand))].join('. ');
}

function describeCommand({ verb, args, lasts }: CommandNote): string {
  const [node, factor] = args;
  if (verb === 'calm') return 'All faults were undone';
  if (verb === 'switch') return `The command “switch ${args.join(' ')}” was given, but no node switched`;
  if (verb !== 'slow') return `The command “${[verb, ...args].join(' ')}” was given`;
  return factor === '1'
    ? `${node} was set to its normal speed`
    : `${node} was set to run ${factor} times slower${forSpan(lasts)}`;
}

/** What the nodes' events do not show of a change of their state. */
function describeDetail({ kind, nodes, fromUs, events, commands = [] }: Change): string {
  if (kind === 'stalled') return forSpan(Math.min(...events.map(({ trueUs }) => trueUs)) - fromUs);
  if (commands[0]?.verb === 'stall') return forSpan(commands[0].lasts);
  return commands[0]?.verb === 'wipe' ? ` and lost ${nodes.length === 1 ? 'its' : 'their'} stored state` : '';
}

/** All that was recorded of a change, for a list of them. */
export function describeChangeInFull(change: Change, nameOf: NameOf): string {
  const { kind, nodes, events, ended = [], rejoins = [] } = change;
  const links = linkEventsIn(events);
  const cuts = links.map(({ node, to }) => ({ from: node, to }));
  const faultOf = ({ verb, how }: ConsoleEventOf<'link.shaped'>): string =>
    verb === 'partition' ? 'partition' : `fault “${shortenDurations(`${verb} ${how}`.trim())}”`;
  switch (kind) {
    case 'partitioned':
      return describeCuts(cuts, nameOf);
    case 'link-fault': {
      const first = links[0] as ConsoleEventOf<'link.shaped'>;
      return `${describeTarget(change, nameOf) ?? `The links ${describeLinks(cuts, nameOf)}`} got the ${faultOf(first)}${forSpan(first.lasts)}`;
    }
    case 'healed':
      return `${formatAll([...new Set(linkEventsIn(ended).map(faultOf))].map((name, i) => `${i === 0 ? 'The' : 'the'} ${name}`))} ended`;
    case 'clock-fault':
      return describeClockFaults(events, nameOf);
    case 'switched':
      return describeSwitch(change, nameOf);
    case 'command':
      return describeCommands(change, nameOf);
    default: {
      const sentence = describeNodes(change, listNames(nodes, nameOf)) + describeDetail(change);
      return [sentence, ...describeRejoins(rejoins, nameOf)].join('. ');
    }
  }
}

/** The links of a command for one node, or for `all`. */
function describeTarget({ commands = [], nodes }: Change, nameOf: NameOf): string | undefined {
  const target = commands[0]?.args[0];
  if (target === 'all') return 'All links';
  return nodes.some((id) => nameOf(id) === target) ? `The links to and from ${target}` : undefined;
}

/** `from kmc and mit to master, and from master to all nodes` */
function describeLinks(cuts: readonly Cut[], nameOf: NameOf): string {
  const parts = [...Map.groupBy(cuts, ({ to }) => listNames(to, nameOf) || 'all nodes')].map(([receivers, same]) => {
    const senders = same.map(({ from }) => from);
    return `from ${listNames(senders, nameOf)} to ${receivers}`;
  });
  return parts.join(', and ');
}

/** `isRest` says that these cuts are left after one of several partitions has ended. */
export function describeCuts(cuts: readonly Cut[], nameOf: NameOf, isRest = false): string {
  const sides = sidesOf(cuts);
  const names = sides.map((side) => listNames(side, nameOf));
  const opening = isRest ? 'Another partition remained' : 'The network was partitioned';
  if (sides.length === 0) return `${isRest ? `${opening}: the` : 'The'} links ${describeLinks(cuts, nameOf)} were cut`;
  if (sides.length > 2) return `${opening} ${isRest ? 'with' : 'into'} ${sides.length} sides: ${names.join('; ')}`;
  return `${opening}: ${names[0]} ${sides[0]?.length === 1 ? 'was' : 'were'} cut off from ${names[1]}`;
}

function describeClockFaults(events: readonly ConsoleEvent[], nameOf: NameOf): string {
  const jumps = events
    .filter(isJump)
    .toSorted((a, b) => a.node - b.node)
    .map(({ node, by }) => `${nameOf(node)} by ${formatSigned(by)}`);
  if (jumps.length > 1 && jumps.length === events.length) return `${jumps.length} clocks jumped: ${formatAll(jumps)}`;
  return events.map((event) => toWebSentence(event, (id) => nameOf(Number(id)))?.brief).join('; ');
}

const titleOfChoice = (value: string | number | null | undefined): string =>
  typeof value === 'number' ? formatTimeSpan(value) : titleOf(value ?? 'off');

type SwitchedPart = (typeof switchedParts)[number];

function listSwitchedParts(change: Change): readonly SwitchedPart[] {
  const {
    events: [event],
    before,
  } = change;
  if (event?.kind !== 'node.switched') return [];
  return switchedParts.filter((part) =>
    part === 'sync' ? syncSwitchOf(change) !== undefined : event[part] !== before?.[part],
  );
}

/** A restart of the lock is such a switch. */
export const isEmptySwitch = (change: Change): boolean =>
  change.kind === 'switched' && listSwitchedParts(change).length === 0;

/** Every discipline but `offset` corrects the rate. */
function rateCorrectionSwitchOf({ events: [event], before }: Change): 'on' | 'off' | undefined {
  if (event?.kind === 'node.switched' && event.discipline === 'offset') return 'off';
  return before?.discipline === 'offset' ? 'on' : undefined;
}

/** What a switch has changed, such as `the lock from Raymond to off`. */
function switchesOf(change: Change): readonly string[] {
  const { before } = change;
  const event = change.events[0] as ConsoleEventOf<'node.switched'>;
  const rateCorrection = rateCorrectionSwitchOf(change);
  return listSwitchedParts(change).map((part) => {
    if (part === 'sync') return `${partNames[part]} ${syncSwitchOf(change)}`;
    if (part === 'discipline' && rateCorrection !== undefined) return `rate correction ${rateCorrection}`;
    const old = before?.[part] === undefined ? '' : ` from ${titleOfChoice(before[part])}`;
    return `${partNames[part]}${old} to ${titleOfChoice(event[part])}`;
  });
}

/** A chart of the clocks shows the effect of these switches, so each has words of its own. */
function labelSwitch(change: Change): string {
  const event = change.events[0] as ConsoleEventOf<'node.switched'>;
  const parts = listSwitchedParts(change);
  const rateCorrection = rateCorrectionSwitchOf(change);
  if (parts.length === 0)
    return event.generation === event.number ? 'The lock was restarted' : 'A switch changed nothing';
  const labels: Partial<Record<SwitchedPart, string>> = {
    clock: titleOf(event.clock),
    ...(rateCorrection && { discipline: `Rate correction ${rateCorrection}` }),
    period: `Period ${titleOfChoice(event.period)}`,
    sync: `Sync ${syncSwitchOf(change) === 'off' ? 'stopped' : 'resumed'}`,
  };
  const own = parts.flatMap((part) => labels[part] ?? []);
  return own.length === parts.length ? own.join(', ') : 'The algorithms were switched';
}

function describeSwitch(change: Change, nameOf: NameOf): string {
  const { node, number, generation } = change.events[0] as ConsoleEventOf<'node.switched'>;
  const switches = switchesOf(change);
  const unchanged = generation === number ? `${nameOf(node)} restarted the lock` : 'The cluster kept its algorithms';
  // `lockstep switch` prints this number, and would seem to skip that of a restart.
  return `${switches.length === 0 ? unchanged : `The cluster switched ${switches.join(', and ')}`} (change ${number})`;
}

/** In the textbook, every restarted node holds an election. A member that hears of a suitable leader first does not. */
const describeRejoins = (rejoins: NonNullable<Change['rejoins']>, nameOf: NameOf): readonly string[] =>
  [...Map.groupBy(rejoins, ({ leader }) => leader)].map(([leader, same]) => {
    const nodes = same.map(({ node }) => node);
    const kind = nodes.every((node) => node < leader) ? 'a higher leader' : 'a leader';
    return `${listNames(nodes, nameOf)} found ${kind}, ${nameOf(leader)}, and so started no election`;
  });

/** Returns `undefined` unless the cluster's last change was such a restart, and no election has followed. */
export function describeLastRejoin(journal: Journal, atUs: number, nameOf: NameOf): string | undefined {
  const electionUs = journal.lastAt('election', atUs)?.toUs ?? 0;
  const rejoins = journal.changeAt(atUs)?.rejoins?.filter((one) => electionUs < one.atUs && one.atUs <= atUs);
  return describeRejoins(rejoins ?? [], nameOf)[0];
}
