/**
 * Cuts the corrections of clocks out of recorded events and messages. A convergence keeps its main ones, and the Clocks
 * view cuts the ordinary ones from the last minute. Times are in microseconds.
 */

import { programFamilyOf } from '../../core/message-names.ts';
import { isFar } from '../../runtime/sentences/sync-status.ts';
import { sameStepUs } from '../../simulation/diagram/in-order.ts';
import type { ConsoleEvent, ConsoleEventOf } from '../frames/records.ts';
import { arrivalOf } from '../steps/pictures.ts';
import type { Answer, Correction, Decision, RecordedMessage } from './episodes.ts';
import { findFit } from './fits.ts';
import { roundsIn } from './rounds.ts';

type Sample = ConsoleEventOf<'cristian.sampled' | 'marzullo.sampled'>;
type Comparison = ConsoleEventOf<'cristian.compared'>;

/** Several periods of every algorithm. No correction reaches back further. */
export const recentUs = 15_000_000;
const maxProgramMessages = 60;

/** The algorithm whose decision or reading an event is. */
export const algorithmOf = ({ kind }: Pick<ConsoleEvent, 'kind'>): string => kind.slice(0, kind.indexOf('.'));

/** The shortest round trip counts, unless a clock has jumped since then, or the estimator takes the newest exchange. */
function chooseExchange(
  event: ConsoleEventOf<'cristian.read'>,
  samples: readonly ConsoleEventOf<'cristian.sampled'>[],
  comparison: Comparison | undefined,
): Decision | undefined {
  const [shortest, last] = [samples.find(({ roundTrip }) => roundTrip === event.roundTrip), samples.at(-1)];
  // The first samples may be older than the events.
  if (last === undefined || samples.length < event.samples) return undefined;
  const head = { kind: 'exchange', event, newestUs: comparison?.single ?? null, sizeUs: Math.abs(event.by) } as const;
  const isNewest = ({ single, singleError, minRtt, minRttError }: Comparison): boolean =>
    event.by !== minRtt && (event.by === single || Math.abs(minRtt - single) > minRttError + singleError);
  const later = shortest === undefined ? 0 : samples.toReversed().indexOf(shortest);
  return shortest === undefined || (comparison !== undefined && isNewest(comparison))
    ? { ...head, sample: last, rank: 'last', later: 0, aloneUs: comparison?.single ?? null }
    : { ...head, sample: shortest, rank: 'shortest', later, aloneUs: comparison?.minRtt ?? null };
}

/** Returns the decisions whose readings are all among the events, oldest first. */
export function decisionsIn(events: readonly ConsoleEvent[]): readonly Decision[] {
  const rounds = new Map(roundsIn(events).map((round) => [round.event, round]));
  const sampled = new Map<number, readonly Sample[]>();
  function decide(event: ConsoleEvent, index: number): Decision | undefined {
    const own = sampled.get(event.node) ?? [];
    switch (event.kind) {
      case 'berkeley.round-finished': {
        const round = rounds.get(event);
        const sizesUs = round?.clocks.map(({ us }) => Math.abs(event.average - us)) ?? [];
        return round && { kind: 'round', ...round, sizeUs: Math.max(...sizesUs) };
      }
      case 'berkeley.round-refused':
      case 'marzullo.refused':
        return { kind: 'refusal', event, sizeUs: 0 };
      case 'program.adjusted':
        return { kind: 'program', event, sizeUs: Math.abs(event.by) };
      case 'marzullo.selected': {
        const count = event.truechimers.length + event.falsetickers.length;
        const samples = own.filter((one) => one.kind === 'marzullo.sampled').slice(-count);
        return samples.length < count ? undefined : { kind: 'selection', event, samples, sizeUs: Math.abs(event.by) };
      }
      case 'cristian.read': {
        const next = events.find((other, i) => i > index && other.node === event.node);
        const comparison = next?.kind === 'cristian.compared' ? next : undefined;
        // A server records neither samples nor a comparison. Its small adjustments would hide the clients' exchanges.
        if (comparison === undefined && own.at(-1)?.incarnation !== event.incarnation)
          return isFar(event.by) ? { kind: 'adoption', event, sizeUs: Math.abs(event.by) } : undefined;
        const samples = own.filter((one) => one.kind === 'cristian.sampled').slice(-event.samples);
        return chooseExchange(event, samples, comparison);
      }
      default:
        return undefined;
    }
  }
  return events.flatMap((event, index) => {
    const own = sampled.get(event.node) ?? [];
    if (event.kind === 'cristian.sampled' || event.kind === 'marzullo.sampled')
      sampled.set(event.node, [...own, event]);
    if (event.kind === 'cristian.ignored' && event.reason === 'slow') sampled.set(event.node, own.slice(0, -1));
    const decision = decide(event, index);
    if (decision !== undefined || event.kind === 'cristian.read') sampled.delete(event.node);
    return decision ?? [];
  });
}

/** What is known around a decision, up to `untilUs`. The lists are in order of time. */
export interface Surroundings extends Pick<Correction, 'absences' | 'frozen' | 'untilUs'> {
  readonly events: readonly ConsoleEvent[];
  readonly messages: readonly RecordedMessage[];
}

const hasArrived = (message: RecordedMessage, byUs: number): boolean =>
  message.outcome === 'received' && arrivalOf(message) <= byUs;

/** For each receiver of `chosen` requests: the last exchange that was complete by `untilUs`, or else the last attempt. */
function lastExchanges(
  chosen: readonly RecordedMessage[],
  replyKind: string,
  messages: readonly RecordedMessage[],
  untilUs: number,
): readonly RecordedMessage[] {
  return [...Map.groupBy(chosen, ({ to }) => to).values()].flatMap((own) => {
    const last = own.at(-1) as RecordedMessage;
    const requests = messages.filter(
      ({ kind, from, to }) => kind === last.kind && from === last.from && to === last.to,
    );
    // A node replies in the step in which a request arrives.
    const exchanges = messages
      .filter(({ kind, from, to }) => kind === replyKind && from === last.to && to === last.from)
      .flatMap((reply) => {
        const request = requests.findLast((one) => hasArrived(one, reply.sentUs));
        return request !== undefined && own.includes(request) ? [[request, reply] as const] : [];
      });
    return (
      exchanges.findLast(([, reply]) => hasArrived(reply, untilUs)) ??
      exchanges.findLast(([request]) => request === last) ?? [last]
    );
  });
}

function selectMessages(decision: Decision, { events, messages }: Surroundings): readonly RecordedMessage[] {
  const { node, trueUs, kind } = decision.event;
  const sentBetween = (name: string, fromUs: number, toUs: number) =>
    messages.filter((one) => one.kind === name && one.from === node && fromUs <= one.sentUs && one.sentUs <= toUs);
  const lastUs = (name: ConsoleEvent['kind']): number =>
    events.findLast((e) => e.kind === name && e.node === node && e.trueUs < trueUs)?.trueUs ?? trueUs - recentUs;
  switch (decision.kind) {
    case 'round': {
      const polls = sentBetween('berkeley.poll', lastUs('berkeley.round-started'), trueUs - 1);
      const adjusts = sentBetween('berkeley.adjust', trueUs, Number.POSITIVE_INFINITY).slice(
        0,
        decision.clocks.length - 1,
      );
      return [...lastExchanges(polls, 'berkeley.report', messages, trueUs), ...adjusts];
    }
    case 'exchange': {
      const { of, trueUs: readUs } = decision.sample;
      const requests = sentBetween('cristian.request', 0, readUs).filter(({ to }) => to === of);
      const exchange = lastExchanges(requests, 'cristian.reply', messages, readUs);
      // A page may lack the exchange, and have an earlier one.
      const isIt =
        exchange[1] !== undefined && readUs - arrivalOf(exchange[1]) < decision.sample.roundTrip + sameStepUs;
      return isIt ? exchange : [];
    }
    case 'selection':
    case 'adoption': {
      const requests = sentBetween('cristian.request', lastUs(kind), trueUs - 1);
      const newest = [...new Map(requests.map((request) => [request.to, request])).values()];
      return lastExchanges(decision.kind === 'selection' ? newest : requests, 'cristian.reply', messages, trueUs);
    }
    case 'program': {
      const fromUs = lastUs(kind) + sameStepUs;
      const isOwn = (message: RecordedMessage): boolean =>
        message.from === node
          ? message.sentUs <= trueUs + sameStepUs
          : message.to === node && arrivalOf(message) <= trueUs;
      const own = messages.filter((one) => programFamilyOf(one.kind) === 'clock' && one.sentUs >= fromUs && isOwn(one));
      return own.slice(-maxProgramMessages);
    }
    case 'refusal':
      return [];
  }
}

/** What each clock of a round did with its adjustment, if it has recorded that. */
function findAnswers(decision: Decision, messages: readonly RecordedMessage[], { events }: Surroundings): Answer[] {
  if (decision.kind !== 'round') return [];
  const { node: leader, round, average, trueUs } = decision.event;
  return decision.clocks.flatMap(({ id, us }) => {
    const adjust = messages.find(({ kind, to }) => kind === 'berkeley.adjust' && to === id);
    if (adjust !== undefined && adjust.outcome !== 'received') return [];
    const fromUs = adjust === undefined ? trueUs : arrivalOf(adjust);
    const isAnswer = (event: ConsoleEvent): event is Answer =>
      event.kind === 'berkeley.adjusted' || (event.kind === 'berkeley.ignored' && event.from === leader);
    const next = events.filter(isAnswer).find((event) => event.node === id && event.trueUs >= fromUs);
    const isOther = next?.kind === 'berkeley.adjusted' && (next.round !== round || next.by !== average - us);
    return next === undefined || isOther ? [] : next;
  });
}

/** Adds its messages to a decision, and the adjustments that followed. */
export function correctionOf(decision: Decision, surroundings: Surroundings): Correction {
  const { absences, frozen, untilUs } = surroundings;
  const messages = selectMessages(decision, surroundings);
  const answers = findAnswers(decision, messages, surroundings);
  const fit = findFit(decision, surroundings.events, surroundings.messages);
  return { ...decision, messages, answers, fit, absences, frozen, untilUs };
}

/** The sum of the large adjustments that clocks have made. */
export function movedUsOf(correction: Correction): number {
  const events = correction.kind === 'round' ? correction.answers : [correction.event];
  return events.reduce((sum, event) => sum + ('by' in event && isFar(event.by) ? Math.abs(event.by) : 0), 0);
}

/** Whether a large adjustment of a round was not made. */
export const hasFailed = (correction: Correction): boolean =>
  correction.kind === 'round' &&
  correction.clocks.some(
    ({ id, us }) =>
      isFar(correction.event.average - us) &&
      !correction.answers.some(({ kind, node }) => kind === 'berkeley.adjusted' && node === id),
  );
