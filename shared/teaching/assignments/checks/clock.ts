/** Checks the clocks of a run against true time. */

import { describeAgainst, describeExactly } from '../../../core/text/duration.ts';
import { milliseconds, seconds, type TrueTime } from '../../../core/time.ts';
import type { EventOf } from '../../../runtime/history.ts';
import { errorAt } from '../../../runtime/oracle.ts';
import type { Wording } from '../../../runtime/program/wording.ts';
import type { Run } from '../../../scenarios/scenario.ts';
import { advise, joinHints, listCitedSteps } from '../hint.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { adjusts, explainWholeSeconds } from './adjustment-hints.ts';
import type { Check, Hint, Observed, Violation } from './check.ts';
import { explainGap } from './clock-hints.ts';
import { describeTime, type QuietPeriod, quietPeriodsOf } from './periods.ts';

/** The time that clocks have to converge, after the start and after each fault. */
export const convergenceTime = seconds(15);
const precision = milliseconds(10);

interface Clock {
  readonly node: number;
  /** The clock minus true time. */
  readonly error: number;
}

interface Sample {
  readonly at: number;
  readonly period: QuietPeriod;
  /** The running nodes. */
  readonly clocks: readonly Clock[];
}

/**
 * Samples the clocks at times when they must have converged. It is enough to sample at both ends of each clock segment.
 */
function* sampleClocks(run: Run): Generator<Sample> {
  const segments = run.history.filter((event) => event.kind === 'clock.line');
  const current = new Map<number, EventOf<'clock.line'>>();
  let next = 0;
  for (const period of quietPeriodsOf(run)) {
    const first = period.from + convergenceTime;
    const last = period.until - 1;
    if (first > last) continue;
    const breakpoints = segments.flatMap(({ trueUs }) =>
      trueUs > first && trueUs <= last ? [trueUs - 1, trueUs] : [],
    );
    for (const at of [...new Set([first, ...breakpoints, last])].toSorted((a, b) => a - b)) {
      for (let segment = segments[next]; segment !== undefined && segment.trueUs <= at; segment = segments[++next])
        current.set(segment.node, segment);
      const running = [...current.values()].filter(({ node }) => period.running.has(node));
      yield {
        at,
        period,
        clocks: running.map((segment) => ({ node: segment.node, error: errorAt(segment, at as TrueTime) })),
      };
    }
  }
}

const adjustmentsOf = ({ steps }: Observed, node: number, until: number): readonly TimedExchange[] =>
  steps.filter((step) => step.node === node && step.at <= until && adjusts(step));

const isAveraged = (target: ClockTarget): boolean => target === 'average' || target === 'mean';

/** `target` changes only the hint. */
export const checkPrecisionFor =
  (target: ClockTarget): Check =>
  (observed) => {
    for (const sample of sampleClocks(observed.run)) {
      const sorted = sample.clocks.toSorted((a, b) => a.error - b.error);
      const behind = sorted[0];
      const ahead = sorted.at(-1);
      if (behind === undefined || ahead === undefined || ahead.error - behind.error <= precision) continue;
      const gap = ahead.error - behind.error;
      const nodes = [ahead.node, behind.node];
      const hint = explainGap(observed, {
        ahead: ahead.node,
        behind: behind.node,
        size: gap,
        from: sample.at - convergenceTime,
        at: sample.at,
        period: sample.period,
        isAveraged: isAveraged(target),
      });
      const adjustments = nodes.flatMap((node) => adjustmentsOf(observed, node, sample.at).slice(-1));
      const hasProof = adjustments.length > 0 || listCitedSteps(hint).length > 0;
      const lastStepOf = (node: number) =>
        observed.steps.findLast((step) => step.node === node && step.at <= sample.at);
      return {
        invariant: 'clock.precision',
        message: (quote) =>
          `${describeTime(sample.at, sample.period, convergenceTime, quote)}, the clock of ${nameOf(ahead.node)} is ${quote(describeAgainst(gap, precision), 'too far')} ahead of the clock of ${nameOf(behind.node)}, but the limit is ${describeExactly(precision)}.`,
        hint,
        at: sample.at,
        evidence: hasProof ? adjustments : nodes.map(lastStepOf),
        nodes,
      };
    }
    return undefined;
  };

interface Target {
  /** The range of acceptable errors, given the errors of all uncorrected clocks in id order. */
  readonly range: (raw: readonly number[]) => readonly [number, number];
  readonly tolerance: number;
  readonly text: string;
  readonly hint: Hint;
}

const meanOf = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0) / values.length;

/** For an even number of values, the two in the middle. */
function mediansOf(values: readonly number[]): readonly [number, number] {
  const sorted = values.toSorted((a, b) => a - b);
  return [sorted[Math.floor((sorted.length - 1) / 2)] ?? 0, sorted[Math.floor(sorted.length / 2)] ?? 0];
}

const meanTarget = {
  range: (raw) => [meanOf(raw), meanOf(raw)],
  tolerance: milliseconds(30),
  text: 'the mean of the uncorrected clocks',
  hint: joinHints(
    'The average includes the leader’s clock. Each clock, also the leader’s, must move to that average.',
    advise('Average all clocks. Then move each clock by the average minus its reading.'),
  ),
} as const satisfies Target;

/**
 * The times on which the clocks may agree. Reading errors move an average a little in every round, and these errors add
 * up. So all but `leader` have a tolerance that is wider than `precision`.
 */
const targets = {
  leader: {
    range: (raw) => [raw.at(-1) ?? 0, raw.at(-1) ?? 0],
    tolerance: precision,
    text: 'the leader’s uncorrected clock',
    hint: 'In Cristian’s algorithm the leader sends the value of its clock, and never adjusts that clock.',
  },
  mean: meanTarget,
  /** The Berkeley algorithm may also take the median, or a mean without the outer clocks. */
  average: {
    ...meanTarget,
    range(raw) {
      const ends = [meanOf(raw), meanOf(mediansOf(raw))];
      return [Math.min(...ends), Math.max(...ends)];
    },
    text: 'the average of the uncorrected clocks',
  },
  median: {
    range: mediansOf,
    tolerance: seconds(1),
    text: 'the median of the uncorrected clocks',
    hint: 'A clock that is far from most others is faulty. It must be corrected, but must not count for the average.',
  },
  range: {
    range: (raw) => [Math.min(...raw), Math.max(...raw)],
    tolerance: seconds(1),
    text: 'every uncorrected clock',
    hint: joinHints(
      'The common time must come from the nodes’ clocks.',
      advise('Use clock, and not now, which only counts the time since a node started.'),
    ),
  },
} as const satisfies Readonly<Record<string, Target>>;

export type ClockTarget = keyof typeof targets;

/** The first adjustment that moved a clock from an acceptable time to a wrong one. */
function findWrongMove(
  { run, steps }: Observed,
  isWrong: (error: number, at: number) => boolean,
): TimedExchange | undefined {
  const latest = new Map<number, EventOf<'clock.line'>>();
  for (const segment of run.history.filter((event) => event.kind === 'clock.line')) {
    const { node, trueUs: at } = segment;
    const before = latest.get(node);
    if (before !== undefined && !isWrong(errorAt(before, at), at) && isWrong(errorAt(segment, at), at))
      return steps.find((step) => step.node === node && step.at === at && adjusts(step));
    latest.set(node, segment);
  }
  return undefined;
}

export const checkValidity =
  (target: ClockTarget, invariant: Violation['invariant'] = 'clock.validity'): Check =>
  (observed) => {
    const { run } = observed;
    const { range, tolerance, text, hint }: Target = targets[target];
    const rangeAt = (at: number) => range(run.scenario.nodes.map(({ offset, drift }) => offset + (drift * at) / 1e6));
    const isOutside = (error: number, [low, high]: readonly [number, number]): boolean =>
      error < low - tolerance || error > high + tolerance;
    for (const sample of sampleClocks(run)) {
      const [low, high] = rangeAt(sample.at);
      const wrong = sample.clocks.find(({ error }) => isOutside(error, [low, high]));
      if (wrong === undefined) continue;
      const own = adjustmentsOf(observed, wrong.node, sample.at);
      const move = findWrongMove(observed, (error, at) => isOutside(error, rangeAt(at)));
      const [distance, side] = wrong.error < low ? [low - wrong.error, 'behind'] : [wrong.error - high, 'ahead of'];
      const message: Wording = (quote) =>
        `The clocks agree on a wrong time: ${nameOf(wrong.node)} is ${quote(describeAgainst(distance, tolerance), 'too far')} ${side} ${text}, but the limit is ${describeAgainst(tolerance, distance)}.`;
      return {
        invariant,
        message,
        hint:
          (isAveraged(target) ? explainWholeSeconds(observed.steps.filter(({ at }) => at <= sample.at)) : undefined) ??
          hint,
        at: sample.at,
        evidence: [own[0], move, own.at(-1)],
        nodes: sample.clocks.map(({ node }) => node),
      };
    }
    return undefined;
  };
