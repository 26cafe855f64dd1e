/**
 * Describes a history event in one sentence for the log. Events that do not matter to a viewer, such as single clock
 * readings and ignored network messages, have no sentence and do not appear in the log.
 */
import type { Status } from '../../../shared/clocks/sync-state.ts';
import { describeClockReason } from '../../../shared/offset.ts';
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';
import { formatPpm, formatSigned, formatTimeSpan } from './format.ts';
import { stateWords } from './states.ts';

/** How a log entry is highlighted. */
export type Tone = 'plain' | 'good' | 'warn' | 'bad';

export interface Sentence {
  readonly text: string;
  readonly tone: Tone;
  /** The event repeats often, so the log shows it once with a count. */
  readonly routine?: true;
}

type Describer = (event: ConsoleEvent, name: string, nameOf: (id: unknown) => string) => Sentence | undefined;

const toNumber = (value: unknown): number | null => (typeof value === 'number' ? value : null);
const text = (value: unknown): string => (value === undefined || value === null ? '' : String(value));
/** Matches the hyphen in a word such as `stale-term`, but not the sign of a number. */
const hyphen = /(?<=[a-z])-(?=[a-z])/g;
const reasonSuffix = (value: unknown): string => (text(value) === '' ? '' : `: ${text(value).replaceAll(hyphen, ' ')}`);

/** Like `reasonSuffix`, but replaces the node id in a reason such as `5 asked` with the node's name. */
const reasonSuffixWithNames = (value: unknown, nameOf: (id: unknown) => string): string =>
  reasonSuffix(value).replace(/(?<=^: |grant to )\d+(?= [a-z])/, (id) => nameOf(+id));

/** Joins the names of a list of node ids. Returns an empty string if there are none. */
export const joinNames = (ids: unknown, nameOf: (id: unknown) => string): string =>
  Array.isArray(ids) ? ids.map(nameOf).join(', ') : '';
const lengthOf = (list: unknown): number => (Array.isArray(list) ? list.length : 0);

/** Describes which time servers a client accepted. */
function describeSelection(e: ConsoleEvent, nameOf: (id: unknown) => string): string {
  const falsetickers = joinNames(e.falsetickers, nameOf);
  const serverCount = lengthOf(e.truechimers) + lengthOf(e.falsetickers);
  return `${lengthOf(e.truechimers)} of ${serverCount} servers agree${falsetickers === '' ? '' : `, not ${falsetickers}`}`;
}

/** Describes a fault of a node's raw clock. */
function describeClockFault(e: ConsoleEvent, name: string): Sentence | undefined {
  const by = formatSigned(toNumber(e.by));
  switch (e.fault) {
    case 'step':
      return { text: `${name}’s clock jumped by ${by}`, tone: 'bad' };
    case 'drift':
      return {
        text: `${name}’s clock runs at ${formatPpm(toNumber(e.rate))} from now on`,
        tone: 'bad',
      };
    case 'freeze':
      return { text: `${name}’s clock is frozen`, tone: 'bad' };
    case 'thaw':
      return { text: `${name}’s clock runs again from its frozen time`, tone: 'good' };
    case 'wander':
      return {
        text: `${name}’s clock wanders: its rate changes by about ${text(e.deviation)} ppm each second`,
        tone: 'bad',
      };
    case 'strobe':
      return { text: `${name}’s clock repeatedly jumps by ${by} and back`, tone: 'bad' };
    case 'steady':
      return { text: `${name}’s clock runs steadily again`, tone: 'good' };
    default:
      return undefined;
  }
}

const termNumber = (value: unknown): string => text((value as { readonly number?: unknown } | null)?.number);

/** Events of elections and failure detectors. An event that every node emits is routine. */
const electionDescribers: Readonly<Record<string, Describer>> = {
  'election.started': (e, name, nameOf) => ({
    text: `${name} takes part in election ${text(e.number)}${reasonSuffixWithNames(e.why, nameOf)}`,
    tone: 'warn',
    routine: true,
  }),
  'election.elected': (e, name, nameOf) =>
    e.leader === e.node
      ? { text: `${name} won the election and is the leader in term ${termNumber(e.term)}`, tone: 'good' }
      : { text: `${name} follows ${nameOf(e.leader)}, term ${termNumber(e.term)}`, tone: 'plain', routine: true },
  'election.stepped-down': (e, name, nameOf) => ({
    text: `${name} is no longer the leader${reasonSuffixWithNames(e.why, nameOf)}`,
    tone: 'warn',
  }),
  'election.forgotten': (e, name) => ({
    text: `${name} forgets term ${termNumber(e.term)}, which no member knows any more`,
    tone: 'warn',
  }),
  'election.stale': (e, name, nameOf) => ({
    text: `${name} ignored a message from ${nameOf(e.from)}’s old term ${termNumber(e.term)}`,
    tone: 'warn',
    routine: true,
  }),
  'election.skipped': (e, name, nameOf) => ({
    text: `${name} skipped ${nameOf(e.past)}, which is unreachable`,
    tone: 'warn',
    routine: true,
  }),
  'election.orphan': (e, name) => ({
    text: `${name} removed a message from the ring after ${text(e.hops)} hops: its initiator is gone`,
    tone: 'warn',
    routine: true,
  }),
  'election.granted': (e, name, nameOf) => ({
    text: `${name} votes for ${nameOf((e.term as { readonly node?: unknown } | null)?.node)}, term ${termNumber(e.term)}`,
    tone: 'plain',
    routine: true,
  }),
  'election.refused': (e, name, nameOf) => ({
    text: `${name} refused to vote in term ${termNumber(e.term)}${reasonSuffixWithNames(e.why, nameOf)}`,
    tone: 'warn',
    routine: true,
  }),
  'heartbeat.suspected': (e, name, nameOf) => ({
    text: `${name} suspects ${nameOf(e.peer)}: ${e.why === 'unreachable' ? 'it is unreachable' : `no heartbeat for ${formatTimeSpan(toNumber(e.silent))}`}`,
    tone: 'warn',
    routine: true,
  }),
  'heartbeat.trusted': (e, name, nameOf) => ({
    text: `${name} receives heartbeats from ${nameOf(e.peer)}`,
    tone: 'good',
    routine: true,
  }),
  'heartbeat.stalled': (e, name) => ({ text: `${name} stalled for ${formatTimeSpan(toNumber(e.gap))}`, tone: 'bad' }),
};

/** Formats a fencing token as its term number and count. */
function describeToken(value: unknown): string {
  const { term, count } = (value ?? {}) as { readonly term?: unknown; readonly count?: unknown };
  return term === undefined ? 'no token' : `token ${termNumber(term)}/${text(count)}`;
}

/** Events of the lock and the ledger. Entering the critical section is routine. */
const mutexDescribers: Readonly<Record<string, Describer>> = {
  'mutex.entered': (e, name) => ({
    text: `${name} got the lock after ${formatTimeSpan(toNumber(e.waited))}, ${describeToken(e.token)}`,
    tone: 'plain',
    routine: true,
  }),
  'mutex.blocked': (e, name, nameOf) =>
    lengthOf(e.on) === 0
      ? { text: `${name} no longer waits for a suspected node`, tone: 'good' }
      : { text: `${name} cannot get the lock: the algorithm must wait for ${joinNames(e.on, nameOf)}`, tone: 'warn' },
  'mutex.recovered': (e, name, nameOf) => ({
    text: `${name} received a resent message from ${nameOf(e.from)}`,
    tone: 'plain',
    routine: true,
  }),
  'mutex.skipped': (e, name, nameOf) => ({
    text: `${name} continues without permission from ${nameOf(e.past)}`,
    tone: 'warn',
    routine: true,
  }),
  'mutex.lapsed': (e, name) => ({
    text: `${name} still holds the lock after its lease expired, ${describeToken(e.token)}`,
    tone: 'warn',
  }),
  'mutex.reclaimed': (e, name, nameOf) => ({
    text: `${name} reclaims the lock from ${nameOf(e.from)}${reasonSuffix(e.why)}`,
    tone: 'warn',
  }),
  'mutex.regenerated': (e, name) => ({
    text: `${name} created a new token in term ${termNumber(e.term)}`,
    tone: 'warn',
  }),
  'mutex.fenced': (e, name) => ({
    text: `${name}’s write was rejected: it has ${describeToken(e.token)}, but the ledger has seen ${describeToken(e.highest)}`,
    tone: 'warn',
  }),
  'mutex.unwritten': (_, name) => ({
    text: `${name} released the lock without writing: the ledger does not answer`,
    tone: 'bad',
  }),
  'ledger.accepted': (e, name, nameOf) =>
    e.stale === true
      ? {
          text: `${name} accepted a stale write from ${nameOf(e.from)}, ${describeToken(e.token)}: fencing is off`,
          tone: 'bad',
        }
      : undefined,
};

const describers: Readonly<Record<string, Describer>> = {
  ...electionDescribers,
  ...mutexDescribers,
  'clock.status': (e, name) => ({
    // A synchronised node may still have a large correction to make.
    text:
      e.status === 'synchronized'
        ? `${name} knows its offset, within an error bound`
        : `${name} is ${stateWords[e.status as Status]}${reasonSuffix(describeClockReason(text(e.why)))}`,
    tone: e.status === 'synchronized' ? 'good' : e.status === 'disrupted' ? 'bad' : 'warn',
  }),
  'berkeley.round-finished': (e, name) => ({
    text: `${name} averaged ${text(e.agreeing)} of ${text(e.heard)} clocks in round ${text(e.round)}, and adjusts its own by ${formatSigned(toNumber(e.average))}`,
    tone: 'plain',
    routine: true,
  }),
  'berkeley.round-refused': (e, name) => ({
    text: `${name} abandoned round ${text(e.round)}${reasonSuffix(e.reason)}`,
    tone: 'warn',
    routine: true,
  }),
  'berkeley.adjusted': (e, name) =>
    e.how === 'step'
      ? { text: `${name} stepped its clock by ${formatSigned(toNumber(e.by))}`, tone: 'warn' }
      : undefined,
  'cristian.read': (e, name, nameOf) =>
    e.how === 'step'
      ? { text: `${name} stepped its clock by ${formatSigned(toNumber(e.by))} to ${nameOf(e.of)}’s time`, tone: 'warn' }
      : {
          text: `${name} read ${nameOf(e.of)}’s clock and corrects by ${formatSigned(toNumber(e.by))}`,
          tone: 'plain',
          routine: true,
        },
  'cristian.failed': (e, name, nameOf) => ({
    text: `${name} could not read ${nameOf(e.of)}’s clock${e.reason === 'contradiction' ? ': the replies contradict each other' : reasonSuffix(e.reason)}`,
    tone: 'warn',
    routine: true,
  }),
  'cristian.disproved': (e, name) => ({
    text: `${name} no longer assumes a minimum delay: a round trip took ${formatTimeSpan(toNumber(e.roundTrip))}, but the assumed one-way minimum was ${formatTimeSpan(toNumber(e.leastDelay))}`,
    tone: 'warn',
  }),
  'marzullo.selected': (e, name, nameOf) => ({
    text: `${name} ${e.how === 'step' ? `stepped its clock by ${formatSigned(toNumber(e.by))}` : `corrects by ${formatSigned(toNumber(e.by))}`}: ${describeSelection(e, nameOf)}`,
    ...(e.how === 'step' ? { tone: 'warn' } : { tone: 'plain', routine: true }),
  }),
  'marzullo.refused': (e, name) => ({
    text: `${name} found no set of servers that it can trust${reasonSuffix(e.reason)}`,
    tone: 'warn',
    routine: true,
  }),
  'berkeley.excluded': (e, name, nameOf) => ({
    text: `${name} excludes ${nameOf(e.of)} from the average: ${e.why === 'frozen' ? 'its clock is frozen' : 'its clock was outside the tolerance (gamma) three times'}; the offset is ${formatSigned(toNumber(e.offset))}`,
    tone: 'bad',
  }),
  'berkeley.readmitted': (e, name, nameOf) => ({
    text: `${name} includes ${nameOf(e.of)} in the average again`,
    tone: 'good',
  }),
  'clock.fault': describeClockFault,
  'link.shaped': (e, name, nameOf) => ({
    text:
      e.verb === 'heal'
        ? `${name}’s links are back to their configured state`
        : `${text(e.verb)} from ${name} to ${joinNames(e.to, nameOf) || 'all nodes'} ${text(e.how)}`.trimEnd(),
    tone: e.verb === 'heal' ? 'good' : 'warn',
    routine: true,
  }),
  'node.lies': (e, name, nameOf) =>
    e.by === 0
      ? { text: `${name} reports its real clock again`, tone: 'good' }
      : {
          text: `${name} lies about its clock by ${formatSigned(toNumber(e.by))}, to ${joinNames(e.to, nameOf) || 'all nodes'}`,
          tone: 'bad',
        },
  'node.started': (_, name) => ({ text: `${name} started`, tone: 'good' }),
  'node.stopped': (e, name) =>
    e.how === 'left' ? { text: `${name} shut down cleanly`, tone: 'plain' } : { text: `${name} crashed`, tone: 'bad' },
  'command.result': (e, name) => ({
    text: `${text(e.verb)} ${name}: ${e.ok === false ? `refused${reasonSuffix(e.error)}` : 'done'}`,
    tone: e.ok === false ? 'bad' : 'plain',
  }),
};

/** Replaces node ids with names in a reason such as `5 is suspected`. The algorithms know only ids. */
export const withNames = (reason: string, nameOf: (id: unknown) => string): string =>
  reason.replaceAll(/\b\d+(?= (?:is suspected|leads, which|still runs))/g, (id) => nameOf(Number(id)));

/** Returns the sentence for an event, or `undefined` if the event does not belong in the log. */
export function toLogSentence(event: ConsoleEvent, nameOf: (id: unknown) => string): Sentence | undefined {
  const sentence = Object.hasOwn(describers, event.kind)
    ? describers[event.kind]?.(event, nameOf(event.node), nameOf)
    : undefined;
  return sentence && { ...sentence, text: withNames(sentence.text, nameOf) };
}
