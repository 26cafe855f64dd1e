/** Finds the line from which a node read another clock, and the recorded exchanges to which it was fitted. */

import { maxDivergenceRate } from '../../algorithms/clocks/estimation/offset-bounds.ts';
import { maxExchanges } from '../../algorithms/clocks/estimation/track.ts';
import { ppm } from '../../core/time.ts';
import type { ClockLimits } from '../../runtime/clock-limits.ts';
import type { Decision, Fit, RecordedMessage } from '../facts/episodes.ts';
import type { ConsoleEvent, ConsoleEventOf } from '../facts/records.ts';
import { arrivalOf } from './messages.ts';

type Fitted = ConsoleEventOf<'clock.fitted'>;
type Exchange = Fitted['heard'][number];

/** With the default periods, no exchange of a line is older. */
export const fitSpanUs = 120_000_000;
/** A node records a line in the same step as its decision. Its next line comes a period later. */
const sameDecisionUs = 50_000;
/** The drift between the newest exchange and the decision can explain a smaller distance from the line. */
const minShiftUs = 500;

/**
 * A node forgets its exchanges when a clock jumps. Berkeley's events have every exchange, so the next line then has only
 * new ones. A client's events may lack some, so a line that has not grown may follow a jump.
 */
const continues = ({ kind }: Decision, before: Fitted, next: Fitted): boolean =>
  kind === 'round'
    ? next.exchanges > next.heard.length
    : next.exchanges >= Math.min(maxExchanges, before.exchanges + next.heard.length);

const valueAt = ({ ahead, rate, at }: Fitted, rawUs: number): number => ahead + (rate * (rawUs - at)) / 1e6;
/** How far the result of an exchange is above a line. */
const residualOf = ({ at, high, low }: Exchange, line: Fitted): number => (high + low) / 2 - valueAt(line, at);

/** How far a round's reading is above its line. No event has that, so this repeats `evaluateFit`. */
function findShift(line: Fitted, heard: readonly Exchange[], newest: Exchange, ageUs: number, rhoPpm: number): number {
  const nowUs = newest.at + ageUs;
  const lineUs = valueAt(line, nowUs);
  const driftOf = ({ at }: Exchange): number => ((nowUs - at) * maxDivergenceRate(ppm(rhoPpm))) / 1e6;
  const lowUs = Math.max(...heard.map((one) => one.low - driftOf(one)));
  const highUs = Math.min(...heard.map((one) => one.high + driftOf(one)));
  return Math.min(Math.max(lineUs, lowUs), highUs) - lineUs;
}

/** The time from the newest exchange with the node `of` to the decision. */
function findAge({ kind, event }: Decision, of: number, messages: readonly RecordedMessage[]): number {
  const replyKind = kind === 'round' ? 'berkeley.report' : 'cristian.reply';
  const agesUs = messages
    .filter((one) => one.kind === replyKind && one.from === of && one.to === event.node && one.outcome === 'received')
    .map((one) => event.trueUs - arrivalOf(one))
    .filter((us) => us >= 0);
  return agesUs.length === 0 ? 0 : Math.min(...agesUs);
}

/** `lines` are those of one pair of nodes. Each has only the exchanges since the one before. */
function toFit(
  decision: Decision,
  lines: readonly Fitted[],
  messages: readonly RecordedMessage[],
  { rhoPpm }: ClockLimits,
): Fit | undefined {
  const line = lines.at(-1) as Fitted;
  const newest = line.heard.at(-1);
  if (newest === undefined || line.trueUs < decision.event.trueUs - sameDecisionUs) return undefined;
  const first = lines.findLastIndex((next, i) => i === 0 || !continues(decision, lines[i - 1] as Fitted, next));
  const known = lines.slice(first).flatMap(({ heard }) => heard);
  const ageUs = findAge(decision, line.of, messages);
  const shiftUs =
    decision.kind === 'exchange' && decision.newestUs !== null
      ? decision.event.by - decision.newestUs + residualOf(newest, line) - (line.rate * ageUs) / 1e6
      : findShift(line, known, newest, ageUs, rhoPpm);
  const readings = known
    .slice(-line.exchanges)
    .map((one) => [Math.round(residualOf(one, line) - shiftUs), Math.round((one.high - one.low) / 2)] as const);
  return { of: line.of, exchanges: line.exchanges, readings, isLimited: Math.abs(shiftUs) > minShiftUs };
}

export function findFit(
  decision: Decision,
  events: readonly ConsoleEvent[],
  messages: readonly RecordedMessage[],
  limits: ClockLimits,
): Fit | undefined {
  const { kind, event } = decision;
  if (kind !== 'round' && kind !== 'exchange') return undefined;
  const own = events.filter(
    (one): one is Fitted =>
      one.kind === 'clock.fitted' && one.node === event.node && one.trueUs < event.trueUs + sameDecisionUs,
  );
  const fits = [...Map.groupBy(own, ({ of }) => of).values()].flatMap(
    (lines) => toFit(decision, lines, messages, limits) ?? [],
  );
  const surpriseOf = ({ readings }: Fit): number => Math.abs(readings.at(-1)?.[0] ?? 0);
  return fits.sort((a, b) => surpriseOf(b) - surpriseOf(a))[0];
}
