/**
 * Cuts the corrections of clocks out of recorded events and messages. A convergence keeps its main ones, and the Clocks
 * view cuts the ordinary ones from the last minute. Times are in microseconds.
 */

import { minInSyncUs } from '../../core/correction-policy.ts';
import { programFamilyOf } from '../../core/message-names.ts';
import { sameStepUs } from '../../diagrams/in-order.ts';
import type { ClockLimits } from '../../runtime/clock-limits.ts';
import type { Answer, Correction, Decision, RecordedMessage } from '../facts/episodes.ts';
import type { ConsoleEvent, ConsoleEventOf } from '../facts/records.ts';
import { roundsIn } from '../facts/rounds.ts';
import { findFit } from './fits.ts';
import { arrivalOf } from './messages.ts';

type Sample = ConsoleEventOf<'cristian.sampled' | 'marzullo.sampled'>;
type Comparison = ConsoleEventOf<'cristian.compared'>;

/** Several periods, and at least this. No correction reaches back further. */
export const recentUs = 15_000_000;
export const lookBackOf = ({ periodUs }: ClockLimits): number => Math.max(recentUs, 2 * periodUs);
const maxProgramMessages = 60;
/** A leader waits at least this long before it repeats a poll. Polls that it sends at once leave sooner. */
const minRepeatUs = 20_000;

/** If the clocks are not in sync, one of them needs such an adjustment. An ordinary one is smaller. */
export const isLargeAdjustment = (us: number, { inSyncUs }: ClockLimits): boolean => Math.abs(us) > inSyncUs / 2;

/** The algorithm whose decision or reading an event is. */
export const algorithmOf = ({ kind }: Pick<ConsoleEvent, 'kind'>): string => kind.slice(0, kind.indexOf('.'));

/** The shortest round trip counts, unless a clock has jumped since then, or the estimator takes the newest exchange. */
function chooseExchange(
  event: ConsoleEventOf<'cristian.read'>,
  samples: readonly ConsoleEventOf<'cristian.sampled'>[],
  comparison: Comparison | undefined,
): Decision | undefined {
  const shortest = samples.find(({ roundTrip }) => roundTrip === event.roundTrip);
  const last = samples.at(-1);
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
          return Math.abs(event.by) > minInSyncUs ? { kind: 'adoption', event, sizeUs: Math.abs(event.by) } : undefined;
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
export interface Surroundings extends Pick<Correction, 'absences' | 'frozen' | 'limits' | 'untilUs'> {
  readonly events: readonly ConsoleEvent[];
  readonly messages: readonly RecordedMessage[];
}

const hasArrived = (message: RecordedMessage, byUs: number): boolean =>
  message.outcome === 'received' && arrivalOf(message) <= byUs;

/**
 * For each receiver of `chosen` requests: the last exchange that was complete by `untilUs`, or else the last attempt.
 * If `roundTripOf` gives the round trip of the exchange that counts, that exchange is taken.
 */
function selectExchanges(
  chosen: readonly RecordedMessage[],
  replyKind: string,
  messages: readonly RecordedMessage[],
  untilUs: number,
  roundTripOf?: (node: number) => number | undefined,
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
    const roundTripUs = roundTripOf?.(last.to);
    const misfitOf = ([request, reply]: (typeof exchanges)[number]): number =>
      roundTripUs === undefined ? 0 : Math.abs(arrivalOf(reply) - request.sentUs - roundTripUs);
    const complete = exchanges.filter(([, reply]) => hasArrived(reply, untilUs));
    const best = complete.sort((a, b) => misfitOf(b) - misfitOf(a)).at(-1);
    return best ?? exchanges.findLast(([request]) => request === last) ?? [last];
  });
}

/** When the deciding node last recorded an event of this kind before its decision. */
const lastUsOf = (kind: ConsoleEvent['kind'], { event }: Decision, { events, limits }: Surroundings): number =>
  events.findLast((e) => e.kind === kind && e.node === event.node && e.trueUs < event.trueUs)?.trueUs ??
  event.trueUs - lookBackOf(limits);

/** Without delays, a round ends in the instant in which it starts. */
function findPolls(
  { event }: Decision & { kind: 'round' },
  { events, messages, limits }: Surroundings,
): readonly RecordedMessage[] {
  const { node, round, trueUs } = event;
  const start = events.findLast(
    (e) => e.kind === 'berkeley.round-started' && e.node === node && e.round === round && e.trueUs <= trueUs,
  );
  const startUs = start?.trueUs ?? trueUs - lookBackOf(limits);
  const isInRound = (sentUs: number): boolean => sentUs === startUs || (startUs < sentUs && sentUs < trueUs);
  return messages.filter(({ kind, from, sentUs }) => kind === 'berkeley.poll' && from === node && isInRound(sentUs));
}

/** A leader that sends several polls to a member at once combines their reports. One that repeats a poll chooses one. */
function findRepeats(decision: Decision, surroundings: Surroundings): Correction['repeats'] {
  if (decision.kind !== 'round') return undefined;
  const byMember = [...Map.groupBy(findPolls(decision, surroundings), ({ to }) => to)];
  const areAtOnce = byMember.some(
    ([, [first, second]]) => first && second && second.sentUs - first.sentUs < minRepeatUs,
  );
  // A page may lack the messages.
  if (areAtOnce || (byMember.length === 0 && surroundings.limits.drifts === 'real')) return undefined;
  return byMember.flatMap(([of, { length: polls }]) => (polls > 1 ? { of, polls } : [])).sort((a, b) => a.of - b.of);
}

function selectMessages(
  decision: Decision,
  surroundings: Surroundings,
  isRepeated: boolean,
): readonly RecordedMessage[] {
  const { messages } = surroundings;
  const { node, trueUs, kind } = decision.event;
  const sentBetween = (name: string, fromUs: number, toUs: number) =>
    messages.filter((one) => one.kind === name && one.from === node && fromUs <= one.sentUs && one.sentUs <= toUs);
  switch (decision.kind) {
    case 'round': {
      const polls = findPolls(decision, surroundings);
      const roundTripOf = (member: number): number | undefined =>
        isRepeated ? decision.clocks.find(({ id }) => id === member)?.roundTripUs : undefined;
      const adjusts = sentBetween('berkeley.adjust', trueUs, Number.POSITIVE_INFINITY).slice(
        0,
        decision.clocks.length - 1,
      );
      return [...selectExchanges(polls, 'berkeley.report', messages, trueUs, roundTripOf), ...adjusts];
    }
    case 'exchange': {
      const { of, trueUs: readUs } = decision.sample;
      const requests = sentBetween('cristian.request', 0, readUs).filter(({ to }) => to === of);
      const exchange = selectExchanges(requests, 'cristian.reply', messages, readUs);
      // A page may lack the exchange, and have an earlier one.
      const isIt =
        exchange[1] !== undefined && readUs - arrivalOf(exchange[1]) < decision.sample.roundTrip + sameStepUs;
      return isIt ? exchange : [];
    }
    case 'selection':
    case 'adoption': {
      const requests = sentBetween('cristian.request', lastUsOf(kind, decision, surroundings), trueUs - 1);
      const newest = [...new Map(requests.map((request) => [request.to, request])).values()];
      return selectExchanges(decision.kind === 'selection' ? newest : requests, 'cristian.reply', messages, trueUs);
    }
    case 'program': {
      const fromUs = lastUsOf(kind, decision, surroundings) + sameStepUs;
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
  const { absences, frozen, limits, untilUs } = surroundings;
  const fit = findFit(decision, surroundings.events, surroundings.messages, limits);
  const repeats = fit === undefined ? findRepeats(decision, surroundings) : undefined;
  const messages = selectMessages(decision, surroundings, repeats !== undefined);
  const answers = findAnswers(decision, messages, surroundings);
  return { ...decision, messages, answers, repeats, fit, absences, frozen, limits, untilUs };
}

/** The sum of the large adjustments that clocks have made. */
export function movedUsOf(correction: Correction): number {
  const events = correction.kind === 'round' ? correction.answers : [correction.event];
  const sizesUs = events.map((event) => ('by' in event ? Math.abs(event.by) : 0));
  return sizesUs.filter((us) => isLargeAdjustment(us, correction.limits)).reduce((sum, us) => sum + us, 0);
}

/** Whether a large adjustment of a round was not made. */
export const hasFailed = (correction: Correction): boolean =>
  correction.kind === 'round' &&
  correction.clocks.some(
    ({ id, us }) =>
      isLargeAdjustment(correction.event.average - us, correction.limits) &&
      !correction.answers.some(({ kind, node }) => kind === 'berkeley.adjusted' && node === id),
  );
