/** Compares the amounts of a program's adjustments with what its clocks needed. */
import { describeDuration } from '../../../core/text/duration.ts';
import { milliseconds, seconds } from '../../../core/time.ts';
import { advise, joinHints, listUsualCauses } from '../hint.ts';
import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import type { CausalStep } from './causality.ts';
import type { Hint } from './check.ts';

/** A correct reading of a clock may be wrong by this much. */
export const readingError = milliseconds(5);
/** A program may use a reading only when its round times out. */
const maxReadingAge = seconds(2);

export const adjusts = ({ actions }: Pick<TimedExchange, 'actions'>): boolean =>
  actions.some(({ type }) => type === 'adjust');
export const amountOf = ({ actions }: TimedExchange): number =>
  actions.reduce((total, action) => total + (action.type === 'adjust' ? action.by : 0), 0);

const offsetOf = ({ input, at }: TimedExchange): number => input.clock - at;
const spreadOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);
const isAbout = (a: number, b: number): boolean => Math.abs(a - b) <= readingError;
const describeMove = (us: number): string => `${us < 0 ? 'back' : 'forwards'} by ${describeDuration(us)}`;

/** No sum of the differences between the clocks gives such an amount. Later adjustments may look harmless. */
export function explainHugeAdjustment(steps: readonly CausalStep[]): Hint | undefined {
  const byNode = [...Map.groupBy(steps, ({ node }) => node).values()];
  const spread = spreadOf(byNode.flatMap((own) => own.slice(0, 1)).map(offsetOf));
  const huge = byNode
    .flatMap((own) => own.find(adjusts) ?? [])
    .toSorted((a, b) => a.index - b.index)
    .find((step) => Math.abs(amountOf(step)) > byNode.length * spread + maxReadingAge);
  if (huge === undefined) return undefined;
  const name = nameOf(huge.node);
  const isTime = Math.abs(amountOf(huge) - huge.input.clock) <= spread + maxReadingAge;
  const mixed = 'now (the time since a node started) is mixed up with clock';
  const notDifference = 'the amount is not the target time minus this node’s clock';
  return joinHints(
    (quote) =>
      quote(
        phrase`The clocks started only ${describeDuration(spread)} apart, but the first adjustment of ${name}${cite(huge)} moved its clock ${describeMove(amountOf(huge))}.`,
        phrase`The first adjustment of ${name} was much larger than the differences between the clocks.`,
      ),
    isTime ? listUsualCauses(notDifference, mixed) : listUsualCauses(mixed, notDifference, 'it is not in seconds'),
  );
}

interface Correction {
  readonly step: CausalStep;
  readonly by: number;
  /** The way from the clock to the average. */
  readonly needed: number;
}

/** The adjustments that one step has made or ordered. */
function listRounds(steps: readonly CausalStep[]): readonly (readonly Correction[])[] {
  const adjustments = steps.filter(adjusts);
  const triggers = new Set(adjustments.map(({ input, trigger }) => input.type === 'message' && trigger));
  const rounds = Map.groupBy(adjustments, (step) => (triggers.has(step) ? step : step.trigger));
  return [...rounds.values()].map((round) => {
    const average = round.reduce((total, step) => total + offsetOf(step), 0) / round.length;
    return round.map((step) => ({ step, by: amountOf(step), needed: average - offsetOf(step) }));
  });
}

/** If a round has the right amounts in another order: the worst correction, and the one whose clock needed it. */
function findSwap(round: readonly Correction[]): readonly [Correction, Correction] | undefined {
  const errorOf = ({ by, needed }: Correction): number => by - needed;
  // For evenly spaced clocks, the wrong sign gives the right amounts in another order too.
  const hasWrongSign = round.every(({ by, needed }) => isAbout(by, -needed));
  if (hasWrongSign || spreadOf(round.map(errorOf)) <= 2 * readingError) return undefined;
  const byNeed = round.toSorted((a, b) => a.needed - b.needed);
  const pairs = round.toSorted((a, b) => a.by - b.by).map((given, i) => [given, byNeed[i] ?? given] as const);
  if (!pairs.every(([given, owner]) => isAbout(given.by, owner.needed))) return undefined;
  return pairs.toSorted(([a], [b]) => Math.abs(errorOf(b)) - Math.abs(errorOf(a)))[0];
}

export function explainSwappedCorrections(steps: readonly CausalStep[]): Hint | undefined {
  const swap = listRounds(steps).map(findSwap).find(Boolean);
  if (swap === undefined) return undefined;
  const [{ step, by }, owner] = swap;
  const name = nameOf(step.node);
  const ownerName = nameOf(owner.step.node);
  return joinHints(
    (quote) =>
      phrase`${name} moved its clock${quote(` ${describeMove(by)}`, '')}${cite(step)}. That amount would have brought ${ownerName} to the average, but not ${name}.`,
    advise(
      'Check which node gets which correction. Answers arrive in any order, so keep each offset with its node’s id.',
    ),
  );
}

/** Fewer adjustments may look steady by chance. */
const minGrowingErrors = 3;

/**
 * An error that grows by the same amount in each round holds a time that goes on, such as that of a request. A wrong sign
 * would double it.
 */
export function explainGrowingError(
  steps: readonly CausalStep[],
  node: number,
  leader: number | undefined,
): Hint | undefined {
  const own = steps.filter((step) => step.node === node && adjusts(step));
  const errors = own.map((step) => {
    const ofLeader = steps.findLast((other) => other.node === leader && other.index < step.index);
    return Math.abs(offsetOf(step) + amountOf(step) - (ofLeader === undefined ? Number.NaN : offsetOf(ofLeader)));
  });
  const growths = errors.slice(1).map((error, i) => error - (errors[i] ?? error));
  const least = Math.min(...growths);
  const last = own.at(-1);
  const isSteady = least > readingError && spreadOf(growths) < least / 2;
  if (last === undefined || own.length < minGrowingErrors || !isSteady) return undefined;
  return joinHints(
    () =>
      phrase`Each adjustment of ${nameOf(node)} left its clock further from the leader’s than the one before${cite(last)}.`,
    listUsualCauses(
      'the round trip has no brackets in (t1 - t0) / 2',
      't0 is not noted again for each request',
      'the amount uses an old reading',
    ),
  );
}

/** The clocks differ by fractions of a second, so such amounts are not those to their average. */
export function explainWholeSeconds(steps: readonly TimedExchange[]): Hint | undefined {
  const byNode = [...Map.groupBy(steps.filter(adjusts), ({ node }) => node).values()];
  // A node that never moves shows no rounding. It is the only clock in an average that leaves out the leader.
  const isRounded = (amounts: readonly number[]): boolean =>
    amounts.every((amount) => amount % seconds(1) === 0) && amounts.some((amount) => amount !== 0);
  const [first] = byNode.find((own) => isRounded(own.map(amountOf))) ?? [];
  if (first === undefined) return undefined;
  return joinHints(
    () => phrase`Every adjustment of ${nameOf(first.node)} was 0 or a whole number of seconds${cite(first)}.`,
    listUsualCauses(
      'the average is rounded, as by // in Python or Math.floor in JavaScript',
      'the other clocks are not in the average',
    ),
  );
}
