/**
 * The log level and sentence of each event. The subject of a sentence is the node that logs it.
 *
 * Level info has the events that a student needs to follow the lab. Events that occur in every round or critical
 * section have level debug.
 */

import type { EventOf, HistoryEvent } from '../../../shared/history.ts';
import { displayNameOf, fullNameOf, programFamilyOf } from '../../../shared/model/message-names.ts';
import { catalogue } from '../../../shared/node/catalogue.ts';
import { describeClockReason } from '../../../shared/offset.ts';
import type { FencingToken, NodeId } from '../../../shared/protocol.ts';
import { type LogFormat, routineLevel } from '../../common/log.ts';
import { formatMilliseconds, sanitise } from '../../common/log-text.ts';
import { describeReason, isLeaderChange, type NameOf } from './log-reasons.ts';

export interface LogLine {
  readonly level: 'debug' | 'info' | 'warn';
  readonly text: string;
}

/** The facts that a sentence needs in addition to its event. */
export interface LineContext {
  readonly nameOf: NameOf;
  /** The configured averaging method of the Berkeley algorithm. */
  readonly average: string;
  readonly format: LogFormat;
  /** Whether the clock has been corrected since this process started. */
  readonly wasCorrected: boolean;
  /** Whether the clock has been corrected since this node last accepted a leader. */
  readonly wasCorrectedInTerm: boolean;
  /** Whether the last status of the clock that was logged above level debug is another than `synchronized`. */
  readonly isReportedUnsynchronised: boolean;
  /** The peers that this node suspected before the event. */
  readonly suspects: ReadonlySet<number>;
  /** Whether the cluster has started without this member. One node has already warned of that. */
  readonly isAbsent: (peer: NodeId) => boolean;
}

type Message = EventOf<'message.sent'>['message'];
type Correction = EventOf<'berkeley.adjusted' | 'cristian.read' | 'marzullo.selected' | 'program.adjusted'>;

const debug = (text: string): LogLine => ({ level: 'debug', text });
const info = (text: string): LogLine => ({ level: 'info', text });
const warn = (text: string): LogLine => ({ level: 'warn', text });

export const lineOf = (event: HistoryEvent, context: LineContext): LogLine =>
  nodeLine(event) ??
  electionLine(event, context) ??
  clockLine(event, context) ??
  lockLine(event, context.nameOf) ??
  debug(event.kind);

export const isCorrection = (event: HistoryEvent): event is Correction =>
  event.kind === 'berkeley.adjusted' ||
  event.kind === 'cristian.read' ||
  event.kind === 'marzullo.selected' ||
  event.kind === 'program.adjusted';

/** The textbook name of each kind of election message: `bully.ok` becomes `OK`. */
const messageNames: ReadonlyMap<string, string> = new Map(
  Object.entries(catalogue)
    .filter(([, { family }]) => family === 'election')
    .flatMap(([algorithm, { purposes }]) =>
      Object.keys(purposes).map((full) => [full, full.slice(algorithm.length + 1).toUpperCase()] as const),
    ),
);

export const isElectionMessage = ({ kind }: Message): boolean =>
  messageNames.has(kind) || programFamilyOf(kind) === 'election';

/**
 * Describes an election message by its textbook name and the nodes that it mentions: `PROBE (candidate mit, phase 1)`.
 * A message of a user's program is described by its type and fields.
 */
export function describeMessage(message: Message, nameOf: NameOf): string {
  if ('body' in message)
    return `${displayNameOf(fullNameOf(message))}${message.body === '{}' ? '' : ` ${sanitise(message.body)}`}`;
  const name = messageNames.get(message.kind) ?? message.kind;
  // An announcement that travels around a ring is sent by a neighbour and not by the winner, so the text must name the
  // winner.
  if ('hops' in message && 'term' in message) return `${name} (winner ${nameOf(message.term.node)})`;
  if ('list' in message) return `${name} (list: ${message.list.map(nameOf).join(', ')})`;
  if ('candidate' in message)
    return `${name} (candidate ${nameOf(message.candidate)}${'phase' in message ? `, phase ${message.phase}` : ''})`;
  return name;
}

function nodeLine(event: HistoryEvent): LogLine | undefined {
  switch (event.kind) {
    case 'node.started':
      return info(`started as ${event.role === 'ledger' ? 'the' : 'a'} ${event.role}, id ${event.node}`);
    case 'node.stopped':
      return info(event.how === 'left' ? 'stopped' : 'crashed');
    default:
      return undefined;
  }
}

const dropCauses = {
  lost: 'was lost on the link',
  cut: 'was lost: the link is cut',
  corrupted: 'was corrupted on the link',
} as const;

function electionLine(event: HistoryEvent, { nameOf, suspects, format, isAbsent }: LineContext): LogLine | undefined {
  switch (event.kind) {
    case 'heartbeat.suspected': {
      const evidence =
        event.why === 'unreachable' ? 'it refuses connections' : `no heartbeat for ${formatMilliseconds(event.silent)}`;
      const level = isAbsent(event.peer) ? routineLevel(format, 'warn') : 'warn';
      return { level, text: `suspects that ${nameOf(event.peer)} is down: ${evidence}` };
    }
    case 'heartbeat.trusted':
      return suspects.has(event.peer) ? info(`no longer suspects ${nameOf(event.peer)}`) : undefined;
    case 'election.started':
      return info(`starts an election: ${describeReason(event.why, nameOf)}`);
    case 'election.elected':
      return info(
        `${event.leader === event.node ? 'is now the leader' : `accepts ${nameOf(event.leader)} as the leader`} (term ${event.term.number})`,
      );
    case 'election.stepped-down':
      return info(`is no longer the leader: ${describeReason(event.why, nameOf)}`);
    case 'election.skipped':
      return info(`skips ${nameOf(event.past)} in the ring, because it cannot be reached`);
    case 'message.dropped':
      if (!isElectionMessage(event.message)) return undefined;
      return info(`${describeMessage(event.message, nameOf)} to ${nameOf(event.to)} ${dropCauses[event.why]}`);
    default:
      return undefined;
  }
}

const readingFailures = {
  timeout: 'no answer arrived in time',
  contradiction: 'the samples contradict each other',
  panic: 'the correction would be too large',
  'server-not-synchronized': 'that clock is not synchronised yet',
} as const;

function clockLine(event: HistoryEvent, context: LineContext): LogLine | undefined {
  const { nameOf, average, format, wasCorrected, wasCorrectedInTerm } = context;
  if (isCorrection(event)) return correctionLine(event, wasCorrected);
  switch (event.kind) {
    case 'clock.status':
      return statusLine(event, context);
    case 'berkeley.round-finished':
      if (event.rule !== 'median' || event.rule === average) return undefined;
      return info(
        `Berkeley round ${event.round} used the ${event.rule} instead of AVERAGE=${average}, because too few clocks are known to agree`,
      );
    case 'berkeley.round-refused':
      return warn(`Berkeley round ${event.round} corrected no clock: ${event.reason}`);
    case 'berkeley.excluded': {
      const cause = event.why === 'frozen' ? 'its clock has stopped' : 'its clock is too far from the others';
      return warn(`leaves ${nameOf(event.of)} out of the average: ${cause}`);
    }
    case 'berkeley.readmitted':
      return info(`includes ${nameOf(event.of)} in the average again`);
    case 'cristian.failed': {
      // In a healthy cluster, a device may ask a new leader just before that leader's first Berkeley round.
      const isEarly = event.reason === 'server-not-synchronized' && !wasCorrectedInTerm;
      const text = `could not read the clock of ${nameOf(event.of)}: ${readingFailures[event.reason]}`;
      return isEarly && format === 'text' ? info(text) : warn(text);
    }
    case 'cristian.disproved':
      return warn(
        `measured a round trip of ${formatMilliseconds(event.roundTrip)}, which is shorter than the configured minimum delay allows`,
      );
    default:
      return undefined;
  }
}

/** The text format leaves out the changes that every election causes, and the end of a problem that it did not show. */
function statusLine(
  { status, why }: EventOf<'clock.status'>,
  { nameOf, format, isReportedUnsynchronised }: LineContext,
): LogLine {
  const routine = routineLevel(format, 'info');
  if (status === 'synchronized')
    return { level: isReportedUnsynchronised ? 'info' : routine, text: 'clock is synchronised' };
  // A JSON entry has the sign of the history.
  const reason = describeReason(format === 'text' ? describeClockReason(why) : why, nameOf);
  const text = `clock is ${status === 'unknown' ? 'not synchronised' : status}: ${reason}`;
  return { level: isLeaderChange(why) ? routine : 'info', text };
}

const algorithmOf = {
  'berkeley.adjusted': 'Berkeley',
  'cristian.read': 'Cristian',
  'marzullo.selected': 'Marzullo',
  'program.adjusted': 'your program',
} as const;

function correctionLine({ kind, by, how }: Correction, wasCorrected: boolean): LogLine {
  const manner = how === 'step' ? 'in one step' : 'gradually';
  const change =
    by === 0
      ? 'no change is needed'
      : `moves its clock ${by < 0 ? 'back' : 'forward'} by ${formatMilliseconds(by)}, ${manner}`;
  const text = `${wasCorrected ? '' : 'first '}clock correction (${algorithmOf[kind]}): ${change}`;
  return wasCorrected && how === 'slew' ? debug(text) : info(text);
}

/** Formats a fencing token as the web UI does: the term's number, a slash, and the count. */
const tokenOf = (token: FencingToken | null): string =>
  token === null ? 'no token' : `token ${token.term.number}/${token.count}`;

function lockLine(event: HistoryEvent, nameOf: NameOf): LogLine | undefined {
  switch (event.kind) {
    case 'mutex.entered':
      return debug(
        `entered the critical section with ${tokenOf(event.token)}, after waiting ${formatMilliseconds(event.waited)}`,
      );
    case 'mutex.exited':
      return debug(`left the critical section after ${formatMilliseconds(event.held)}`);
    case 'mutex.blocked':
      if (event.on.length === 0) return info('is no longer waiting for a suspected node');
      return warn(`cannot enter the critical section: no answer from ${event.on.map(nameOf).join(', ')}`);
    case 'mutex.recovered':
      return debug(
        `received ${displayNameOf(fullNameOf(event.message))} from ${nameOf(event.from)} after it was resent`,
      );
    case 'mutex.skipped':
      return warn(`continues without the permission of ${nameOf(event.past)}, which seems to be down`);
    case 'mutex.lapsed':
      return warn(`its lease expired while it was in the critical section (${tokenOf(event.token)})`);
    case 'mutex.reclaimed':
      return info(
        `takes the lock back from ${nameOf(event.from)}: ${event.why === 'crashed' ? 'it seems to be down' : 'its lease expired'}`,
      );
    case 'mutex.regenerated':
      return info(`creates a new token for the lock (term ${event.term.number})`);
    case 'mutex.fenced':
      return warn(
        `the ledger rejected its write with ${tokenOf(event.token)}: the ledger has already seen ${tokenOf(event.highest)}`,
      );
    case 'mutex.unwritten':
      return warn('leaves the critical section without writing: the ledger does not answer');
    case 'ledger.accepted':
      return event.stale
        ? warn(`accepted a stale write from ${nameOf(event.from)} with ${tokenOf(event.token)}, because fencing is off`)
        : undefined;
    case 'ledger.refused':
      return warn(
        `rejected a stale write from ${nameOf(event.from)} with ${tokenOf(event.token)}: it has already seen ${tokenOf(event.highest)}`,
      );
    default:
      return undefined;
  }
}
