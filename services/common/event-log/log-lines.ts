/**
 * The log level of each event. Its sentence comes from `shared/runtime/sentences/`, unless the line tells more than the event
 * does, such as that a correction is the first. The subject of a sentence is the node that logs it.
 *
 * Level info has the events that a student needs to follow the lab. Events that occur in every round or critical
 * section have level debug.
 */

import { displayNameOf, fullNameOf, programFamilyOf } from '../../../shared/core/message-names.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { describeDuration, describeSigned } from '../../../shared/core/text/duration.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { catalogue } from '../../../shared/runtime/node/catalogue.ts';
import { type EventSentence, type SaidKind, sentenceOf } from '../../../shared/runtime/sentences/events.ts';
import type { Style } from '../../../shared/runtime/sentences/grammar.ts';
import { readingFailures } from '../../../shared/runtime/sentences/reasons.ts';
import { type LogFormat, routineLevel } from '../log.ts';
import { sanitise } from '../log-text.ts';

export type NameOf = (id: number) => string;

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
  /** The peers that this node suspected before the event. */
  readonly suspects: ReadonlySet<number>;
  /** Whether the cluster has started without this member. One node has already warned of that. */
  readonly isAbsent: (peer: NodeId) => boolean;
}

type Message = EventOf<'message.sent'>['message'];
type Correction = EventOf<'berkeley.adjusted' | 'cristian.read' | 'marzullo.selected' | 'program.adjusted'>;

export const debug = (text: string): LogLine => ({ level: 'debug', text });
export const info = (text: string): LogLine => ({ level: 'info', text });
const warn = (text: string): LogLine => ({ level: 'warn', text });

export function lineOf(event: HistoryEvent, context: LineContext): LogLine {
  const level = levelOf(event, context);
  if (level === undefined) return lineWithContext(event, context) ?? debug(event.kind);
  return {
    level,
    // Most lines have level debug, and are never read.
    get text() {
      return toSentence(event, context)?.text ?? event.kind;
    },
  };
}

const kindsInPastTense: ReadonlySet<string> = new Set<SaidKind>([
  'node.started',
  'node.stopped',
  'mutex.entered',
  'mutex.exited',
  'mutex.fenced',
]);

function toSentence(event: HistoryEvent, { nameOf }: LineContext): EventSentence | undefined {
  const style: Style = {
    tense: kindsInPastTense.has(event.kind) ? 'past' : 'present',
    nameOf,
    listNodes: (ids) => ids.map(nameOf).join(', '),
    formatSpan: describeDuration,
    formatSigned: describeSigned,
  };
  return sentenceOf(event, style, { hasSubject: false });
}

/** The level of an event whose line is its sentence. */
function levelOf(event: HistoryEvent, { format, isAbsent }: LineContext): LogLine['level'] | undefined {
  switch (event.kind) {
    case 'mutex.entered':
    case 'mutex.exited':
    case 'mutex.recovered':
      return 'debug';
    case 'node.started':
    case 'node.stopped':
    case 'election.started':
    case 'election.elected':
    case 'election.stepped-down':
    case 'election.skipped':
    case 'berkeley.readmitted':
    case 'mutex.reclaimed':
    case 'mutex.regenerated':
    case 'clock.fault':
      return 'info';
    case 'berkeley.round-refused':
    case 'berkeley.excluded':
    case 'cristian.failed':
    case 'cristian.disproved':
    case 'mutex.skipped':
    case 'mutex.lapsed':
    case 'mutex.fenced':
    case 'mutex.unwritten':
    case 'ledger.refused':
      return 'warn';
    case 'heartbeat.suspected':
      return isAbsent(event.peer) ? routineLevel(format, 'warn') : 'warn';
    // Every member would say this. The console's status line says it once.
    case 'mutex.blocked':
      return routineLevel(format, event.on.length > 0 ? 'warn' : 'info');
    case 'ledger.accepted':
      return event.stale ? 'warn' : undefined;
    default:
      return undefined;
  }
}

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

const dropCauses = {
  lost: 'was lost on the link',
  cut: 'was lost: the link is cut',
  corrupted: 'was corrupted on the link',
} as const;

function lineWithContext(event: HistoryEvent, context: LineContext): LogLine | undefined {
  const { nameOf, average, suspects } = context;
  if (isCorrection(event)) return correctionLine(event, context);
  switch (event.kind) {
    case 'heartbeat.trusted':
      return suspects.has(event.peer) ? info(`no longer suspects ${nameOf(event.peer)}`) : undefined;
    case 'message.dropped':
      if (!isElectionMessage(event.message)) return undefined;
      return info(`${describeMessage(event.message, nameOf)} to ${nameOf(event.to)} ${dropCauses[event.why]}`);
    case 'clock.status':
      return statusLine(event, context);
    case 'berkeley.round-finished':
      if (event.rule !== 'median' || event.rule === average) return undefined;
      return info(
        `Berkeley round ${event.round} used the ${event.rule} instead of AVERAGE=${average}, because too few clocks are known to agree`,
      );
    case 'berkeley.ignored':
      if (event.reason !== 'panic') return undefined;
      // A node cannot know whether its own clock is the wrong one, so it names no remedy.
      return warn(`refuses to move its clock, because ${readingFailures.panic}`);
    default:
      return undefined;
  }
}

function statusLine(event: EventOf<'clock.status'>, context: LineContext): LogLine {
  const { status } = event;
  if (status === 'synchronized') return info('clock is synchronised');
  return info(`clock is ${status === 'unknown' ? 'not synchronised' : status}: ${toSentence(event, context)?.reason}`);
}

const algorithmOf = {
  'berkeley.adjusted': 'Berkeley',
  'cristian.read': 'Cristian',
  'marzullo.selected': 'Marzullo',
  'program.adjusted': 'your program',
} as const;

function correctionLine({ kind, by, how }: Correction, { wasCorrected }: LineContext): LogLine {
  const manner = how === 'step' ? 'in one step' : 'gradually';
  const direction = by < 0 ? 'back' : 'forward';
  const change =
    by === 0 ? 'no change is needed' : `moves its clock ${direction} by ${describeDuration(by)}, ${manner}`;
  const text = `${wasCorrected ? '' : 'first '}clock correction (${algorithmOf[kind]}): ${change}`;
  return wasCorrected && how === 'slew' ? debug(text) : info(text);
}
