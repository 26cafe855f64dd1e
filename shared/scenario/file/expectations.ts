/** Turns the `expect` field of a scenario file into checks of a run. */
import { Cluster } from '../../checkers/cluster.ts';
import { invariants } from '../../checkers/invariants.ts';
import { formatTimes, pluralise } from '../../checkers/plural.ts';
import type { VerdictKind } from '../../checkers/verdict.ts';
import { fullNameOf, parseProgramName } from '../../model/message-names.ts';
import { didYouMean, listChoices, matchName } from '../../names.ts';
import { isHousekeeping, partOf } from '../../node/routing.ts';
import { errorAt, pendingAt } from '../../oracle.ts';
import { type Duration, formatOffset, later, sum } from '../../time.ts';
import { messageKinds } from '../../wire.ts';
import { findNode } from '../command-parser.ts';
import { describeFinalLeaders, finalLeaders } from '../final-leaders.ts';
import type { Expectation, Run, ScenarioNode } from '../scenario.ts';
import { formatExact } from '../text.ts';
import type { ScenarioFile } from './fields.ts';
import { type ReportMistake, requireNode, resolveLeader } from './references.ts';
import { mismatch } from './values.ts';

type Expected = ScenarioFile['expect'];

/** Reports each unknown node and each unknown kind of message. */
export function expectationsOf(expected: Expected, nodes: readonly ScenarioNode[], report: ReportMistake): readonly Expectation[] {
  const { leaders, entries, messages = {}, clocks = {}, within } = expected;
  const leader = expected.leader === undefined ? undefined : resolveLeader(expected.leader, nodes, report);
  return [
    ...(leaders === undefined ? [] : [expectLeaderCount(leaders)]),
    ...(leader === undefined ? [] : [expectLeader(leader)]),
    ...(entries === undefined ? [] : [expectMinEntries(entries)]),
    ...Object.entries(messages).flatMap(([text, range]) => {
      const group = parseProgramName(text) === undefined ? matchName(text, messageGroups) : text;
      const allowed = 'a kind of message such as bully.ok, an algorithm such as bully, or one of clock, election and mutex';
      if (group === undefined) report(['expect', 'messages', text], mismatch(text, allowed, didYouMean(text, messageGroups)));
      return group === undefined ? [] : [expectMessages(group, range)];
    }),
    ...Object.entries(clocks).flatMap(([text, offset]) => {
      const isAll = findNode(nodes, text) === undefined && matchName(text, ['all']) !== undefined;
      const node = isAll ? null : requireNode(text, nodes, ['expect', 'clocks', text], report);
      return node === undefined ? [] : [expectClock(node, offset, within)];
    }),
  ];
}

/** Keys the expected verdicts by the exact name of their invariant. Reports each unknown invariant. */
export function resolveVerdicts(verdicts: Readonly<Record<string, VerdictKind>>, report: ReportMistake): Readonly<Record<string, VerdictKind>> {
  const resolved: Record<string, VerdictKind> = {};
  for (const [text, verdict] of Object.entries(verdicts)) {
    const invariant = matchName(text, invariants);
    if (invariant === undefined) report(['expect', 'verdicts', text], mismatch(text, listChoices(invariants), didYouMean(text, invariants)));
    else resolved[invariant] = verdict;
  }
  return resolved;
}

/** `null` expects that no member follows a leader. */
const expectLeader = (leader: ScenarioNode | null): Expectation => ({
  says: leader === null ? 'there is no leader at the end' : `all members follow ${leader.name} at the end`,
  met: (run) => {
    const leaders = [...finalLeaders(run).values()];
    return leaders.length > 0 && leaders.every((id) => id === leader?.id);
  },
  instead: describeFinalLeaders,
  field: { leader: leader === null ? 'nobody' : leader.name },
});

function maxLeaderCount({ history }: Run): number {
  const cluster = new Cluster();
  let max = 0;
  for (const event of history) {
    cluster.observe(event);
    max = Math.max(max, cluster.leaders.length);
  }
  return max;
}

const expectLeaderCount = (leaders: number): Expectation => ({
  says: `the maximum number of simultaneous leaders is ${leaders}`,
  met: (run) => maxLeaderCount(run) === leaders,
  instead: (run) => `it is ${maxLeaderCount(run)}`,
  field: { leaders },
});

const entryCount = ({ history }: Run): number => history.filter(({ kind }) => kind === 'mutex.entered').length;

const expectMinEntries = (entries: number): Expectation => ({
  says: `the critical section is entered at least ${formatTimes(entries)}`,
  met: (run) => entryCount(run) >= entries,
  instead: (run) => `it is entered ${formatTimes(entryCount(run))}`,
  field: { entries },
});

/** The history has no housekeeping messages, so they cannot be counted. */
const recordedKinds = messageKinds.filter((kind) => !isHousekeeping(kind));
const groupsOf = (kind: string): readonly string[] => [kind, kind.slice(0, kind.indexOf('.')), partOf(kind)];
const messageGroups = [...new Set(recordedKinds.flatMap(groupsOf))];

function expectMessages(group: string, [min, max]: readonly [number, number]): Expectation {
  const kindsIn = ({ history }: Run): readonly string[] =>
    history.flatMap((event) => {
      if (event.kind !== 'message.received') return [];
      const name = fullNameOf(event.message);
      return name === group || groupsOf(event.message.kind).includes(group) ? [name] : [];
    });
  return {
    says: `${min === max ? '' : `${min} to `}${pluralise(max, `${group} message is`, `${group} messages are`)} delivered`,
    met: (run) => {
      const { length } = kindsIn(run);
      return length >= min && length <= max;
    },
    instead: (run) => {
      const kinds = kindsIn(run);
      const parts = [...Map.groupBy(kinds, (kind) => kind)].map(([kind, { length }]) => `${length} ${kind}`);
      return `${pluralise(kinds.length, 'is', 'are')} delivered${parts.length > 1 ? ` (${parts.join(', ')})` : ''}`;
    },
    field: { messages: { [group]: min === max ? min : `${min}:${max}` } },
  };
}

/** How far a clock is ahead of true time at the end, or `undefined` if the node is down. A correction that is still being slewed counts as applied. */
function finalOffset({ history, from, scenario }: Run, { id }: ScenarioNode): Duration | undefined {
  const last = history.findLast(({ kind, node }) => node === id && (kind === 'clock.line' || kind === 'node.stopped'));
  if (last?.kind !== 'clock.line') return undefined;
  const end = later(from, scenario.span);
  return sum(errorAt(last, end), pendingAt(last, end));
}

/** `null` stands for every node that is running at the end. */
function expectClock(node: ScenarioNode | null, offset: Duration, within: Duration): Expectation {
  const differencesIn = (run: Run): readonly string[] => {
    const clocks = (node === null ? run.scenario.nodes : [node]).map((each) => ({ name: each.name, found: finalOffset(run, each) }));
    if (clocks.every(({ found }) => found === undefined)) return [`${node?.name ?? 'every node'} is down`];
    return clocks.flatMap(({ name, found }) =>
      found === undefined || Math.abs(found - offset) <= within + run.jitter ? [] : [`${name} ends at ${formatOffset(found)}`],
    );
  };
  return {
    says: `${node === null ? 'every clock' : `the clock of ${node.name}`} ends at ${formatOffset(offset)} from true time, within ${formatExact(within)}`,
    met: (run) => differencesIn(run).length === 0,
    instead: (run) => differencesIn(run).join(', '),
    field: { clocks: { [node?.name ?? 'all']: formatExact(offset) }, within: formatExact(within) },
  };
}
