/**
 * Why a process did what it did: the rule that it followed, the message that moved it to that, and the paper whose rule it is.
 *
 * A message moved it where one arrived at the very instant of the event, since a step takes no time. Without one it was a timer of its
 * own, a command, or its failure detector. Every kind of event has a reason here, or `null`, where there is none to give.
 */

import type { ConsoleEvent, SetupView } from '../../console/protocol/live-frames.ts';
import type { Message } from '../history/messages.ts';
import { algorithm } from '../text/algorithms.ts';
import { signed, span } from '../text/format.ts';
import { withNames } from '../text/words.ts';

export interface Circumstances {
  readonly nameOf: (id: unknown) => string;
  /** What arrived at the instant of the event. */
  readonly cause: Message | undefined;
  readonly setup: SetupView | null;
}

type Reason = (event: ConsoleEvent, nameOf: Circumstances['nameOf']) => string;

const said = (value: unknown): string => (typeof value === 'string' ? value.replaceAll(/(?<=[a-z])-(?=[a-z])/g, ' ') : '');
/** A reason that the process told itself. */
const sentence = (value: unknown): string => `${said(value).charAt(0).toUpperCase()}${said(value).slice(1)}.`;
const us = (value: unknown): number | null => (typeof value === 'number' ? value : null);
const listed = (ids: unknown, nameOf: Circumstances['nameOf']): string => (Array.isArray(ids) ? ids.map(nameOf).join(', ') : '');
const rule =
  (text: string): Reason =>
  () =>
    text;

export const reasons: Readonly<Record<string, Reason | null>> = {
  'node.started': rule('A process that starts is a new one: it knows only what an earlier start has written to its disk.'),
  'node.stopped': (e) =>
    e.how === 'left' ? 'It was told to leave, and said so to everyone.' : 'A process that crashes says nothing: this is where it was last heard of.',
  'node.silent': rule('Its connection closed, or it told nothing for a second and a half. A process that is killed cannot say so.'),
  'node.heard': rule('It was paused, cut off from the control room, or started anew.'),
  'node.ignored': (e) =>
    `${e.message} belongs to a part that does not run here: every frame carries the number of the change since which its part runs.`,
  'node.switched': rule('The leader told everyone to run something else. Of two such changes the later holds, and it holds as a whole.'),
  'node.opened': rule('Everybody has left the old lock: under two locks at once, two could be inside.'),
  'node.unswitched': (e) => `It did not change what it runs: ${said(e.why)}.`,
  'node.lies': rule('An operator told it to. A process that lies about its clock is what agreement among many guards against.'),
  'link.shaped': rule('An operator did that to its links. Each node judges what it sends itself.'),
  'command.result': rule('An operator asked for it.'),
  'clock.line': null,
  'clock.fault': rule('An operator did that to its oscillator. The process itself does not know.'),
  'clock.fitted': rule('It drew a line through what it has heard of the leader’s clock, and follows its rate as well as its time.'),
  'clock.status': (e) => sentence(e.why),
  'transaction.stamped': rule('It takes the latest time that it might be as its timestamp.'),
  'transaction.committed': rule('It waited until its timestamp was surely past on every clock.'),
  'message.sent': null,
  'message.received': null,
  'message.dropped': (e) => (e.why === 'cut' ? 'The link is cut.' : 'The link loses some of what is said over it.'),
  'message.unanswered': (e, nameOf) => `${nameOf(e.to)} has no open connection: it is down, or starts.`,
  'cristian.sampled': rule('The true time of the answer lies between asking and hearing: half the round trip is the best guess.'),
  'cristian.read': (e) => `Of ${e.samples} answers it kept what all allow, which is right to within ${span(us(e.error))}.`,
  'cristian.compared': rule('It computes what one answer, the quickest, and all together would have told it, to compare them.'),
  'cristian.failed': (e) => `It wanted a reading and got none: ${said(e.reason)}.`,
  'cristian.ignored': (e) => `It uses no answer that is ${said(e.reason)}: a late or unasked time is a wrong time.`,
  'cristian.disproved': rule('An answer came sooner than the least delay allows, so that there is no such least delay.'),
  'berkeley.round-started': rule('The leader asks every member for its clock, again and again.'),
  'berkeley.sampled': (e) => `The answer took ${span(us(e.roundTrip))} there and back, and the quickest of its answers tells best.`,
  'berkeley.round-finished': (e) => `It averaged the ${e.agreeing} clocks that lie close together, a majority, and tells each by how much to move.`,
  'berkeley.round-refused': (e) => `No average without a majority that agrees: ${said(e.reason)}.`,
  'berkeley.adjusted': (e) =>
    e.how === 'step'
      ? `${signed(us(e.by))} is too far to be slewed in.`
      : `It runs a little fast or slow until ${signed(us(e.by))} is made good: a clock never goes back.`,
  'berkeley.ignored': (e) => `It obeys no adjustment that is ${said(e.reason)}.`,
  'berkeley.excluded': (e) =>
    e.why === 'frozen' ? 'Its clock showed the same time again.' : 'Its clock lay too far from the others three times in a row.',
  'berkeley.readmitted': rule('Its clock lies close to the others again.'),
  'marzullo.sampled': rule('Each answer is an interval that holds the true time, if its server is right.'),
  'marzullo.selected': (e, nameOf) => {
    const liars = listed(e.falsetickers, nameOf);
    return `It took the interval that most servers agree on${liars === '' ? '' : `, which leaves out ${liars}`}.`;
  },
  'marzullo.refused': (e) => `No majority of servers agrees: ${said(e.reason)}.`,
  'marzullo.ignored': (e) => `It uses no answer that is ${said(e.reason)}.`,
  'heartbeat.trusted': (e, nameOf) => `A heartbeat of ${nameOf(e.peer)} arrived.`,
  'heartbeat.suspected': (e, nameOf) =>
    e.why === 'unreachable'
      ? `The connection to ${nameOf(e.peer)} closed, and could not be opened again.`
      : `${nameOf(e.peer)} was silent for ${span(us(e.silent))}, longer than its heartbeats usually take.`,
  'heartbeat.stalled': rule('Its timers came late by that much: the process was paused, or its machine was busy.'),
  'election.started': rule('A process calls when it knows of no living leader, is told to, or is drawn in by the call of another.'),
  'election.elected': (e, nameOf) =>
    e.leader === e.node
      ? 'Nobody who took part stood in its way, so it won, and tells the others.'
      : `${nameOf(e.leader)} said that it leads, in the newest term heard of.`,
  'election.forgotten': rule('No member knows that term any more: all of them have started anew.'),
  'election.stepped-down': (e) => sentence(e.why),
  'election.stale': rule('No process obeys a term lower than the newest that it has accepted.'),
  'election.skipped': (e, nameOf) => `${nameOf(e.past)} cannot be reached, and the ring closes without it.`,
  'election.orphan': rule('The node that sent it round is gone, and it would go round for ever.'),
  'election.granted': rule('It had voted for nobody else whose lease still runs.'),
  'election.refused': (e) => sentence(e.why),
  'election.lease': rule('A majority lets it lead until then.'),
  'mutex.requested': rule('It wants to write to the ledger, and asks for the critical section.'),
  'mutex.entered': (e) => `After ${span(us(e.waited))} nobody’s word was missing any more.`,
  'mutex.exited': (e) => `It was inside for ${span(us(e.held))}, and lets the next one in.`,
  'mutex.blocked': (e, nameOf) =>
    listed(e.on, nameOf) === ''
      ? 'Everybody whose word it needs is alive again.'
      : `The word of ${listed(e.on, nameOf)} is missing, and nobody else can give it.`,
  'mutex.skipped': (e, nameOf) => `${nameOf(e.past)} is taken for dead, and is not asked.`,
  'mutex.lapsed': rule('Its lease ended while it was inside. Only the ledger can keep it from writing now.'),
  'mutex.reclaimed': (e, nameOf) =>
    e.why === 'crashed' ? `${nameOf(e.from)} is taken for dead, and held it.` : `The lease of ${nameOf(e.from)} has ended.`,
  'mutex.regenerated': rule('Nobody who answered had the token, so it was lost with a process.'),
  'mutex.refused': (e) => `It does not act on what is ${said(e.why)}.`,
  'mutex.recovered': rule('The other one had started anew, or missed something, and was told again.'),
  'mutex.written': rule('The ledger took its write.'),
  'mutex.fenced': rule('The ledger has seen a newer token: somebody else was let in since.'),
  'mutex.unwritten': rule('The ledger did not answer in time.'),
  'ledger.recovered': rule('It read what it had written to its disk.'),
  'ledger.accepted': (e) =>
    e.stale === true ? 'Fencing is off: it takes older tokens as well.' : 'Its token is no older than the newest that was seen.',
  'ledger.refused': rule('Its token is older than one that was seen.'),
};

/** Whose rule it is, of the parts that are no algorithm of the catalogue. */
const papers: Readonly<Record<string, string>> = {
  heartbeat: 'Chandra and Toueg 1996',
  transaction: 'Corbett and others 2012',
  ledger: 'Kleppmann 2016',
};

/** The reason in a sentence or two; `undefined` where there is none to give. */
export function why(event: ConsoleEvent, { nameOf, cause, setup }: Circumstances): string | undefined {
  const reason = Object.hasOwn(reasons, event.kind) ? reasons[event.kind]?.(event, nameOf) : undefined;
  if (reason === undefined) return undefined;
  const moved = cause === undefined ? '' : ` ${nameOf(cause.from)}’s ${cause.kind} had just arrived, after ${span(cause.delayUs)}.`;
  const [part = ''] = event.kind.split('.');
  const name = part === 'election' || part === 'mutex' ? setup?.[part] : part;
  const paper = algorithm(name)?.paper ?? papers[part];
  return `${withNames(reason, nameOf)}${moved}${paper === undefined ? '' : ` ${paper}.`}`;
}
