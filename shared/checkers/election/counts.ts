/** Compares the measured message cost of an election with its algorithm's formula. */

import type { Algorithm, Mode } from '../../elections/config.ts';
import {
  type ElectionConditions as BaseConditions,
  type ExpectedCount,
  type ExpectedCounts,
  type Limits,
  total,
} from '../../elections/cost.ts';
import { electionDescriptorOf } from '../../elections/index.ts';
import { majority } from '../../elections/safe-bully/votes.ts';
import type { MessageCount } from '../../history.ts';
import { pluralise } from '../plural.ts';
import { joinSentences, type Verdict, verdictKindOf, verdictOf } from '../verdict.ts';

export type { ExpectedCounts, Limits } from '../../elections/cost.ts';

export interface CountConditions extends BaseConditions {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
}

export function expectedCountsOf(conditions: CountConditions): ExpectedCounts {
  const alive = conditions.ids.filter((id) => !conditions.down.includes(id));
  const initiators = conditions.initiators.filter((id) => alive.includes(id));
  if (initiators.length === 0) return {};
  return electionDescriptorOf(conditions.algorithm, conditions.mode).cost(conditions, {
    alive,
    first: Math.min(...initiators),
    initiators: initiators.length,
  });
}

/** The formula of safe mode assumes that a candidate wins. Returns the reason if none can. */
export const explainMissingMajority = (mode: Mode, members: number, down: number): string | undefined =>
  mode === 'safe' && members - down < majority(members) ? 'only a minority is up, so no candidate can win' : undefined;

/** The expected number of delivered messages of all kinds together. */
export function totalDelivered(expected: ExpectedCounts): Limits {
  const all = Object.values(expected).flatMap((kind) => kind?.delivered ?? []);
  return { least: total(all.map(({ least }) => least)), most: total(all.map(({ most }) => most)) };
}

/** A user's program has no formula, so the verdict is `holds` for any count. */
export function reportCounts(measured: Readonly<Record<string, MessageCount>>): Verdict {
  const sum = total(Object.values(measured).map(({ delivered }) => delivered));
  return verdictOf({
    rule: 'election.counts',
    verdict: 'holds',
    isViolated: false,
    finding: `${pluralise(sum, 'message was', 'messages were')} delivered`,
  });
}

/**
 * Compares measured and expected counts over `runs` runs. `why` explains why the formulas do not apply, and `broken`
 * names the broken assumption.
 */
export function checkElectionCounts(
  expected: ExpectedCounts,
  measured: Readonly<Record<string, MessageCount>>,
  runs: number,
  why: string | undefined,
  broken: string | undefined = why,
): Verdict {
  const kinds = Object.entries(expected) as [string, ExpectedCount][];
  const wrong = kinds.flatMap(([kind, limits]) =>
    (['attempted', 'delivered'] as const).flatMap((outcome) =>
      describeMismatch(`${kind} ${outcome}`, measured[kind]?.[outcome] ?? 0, limits[outcome], runs),
    ),
  );
  const sum = total(kinds.map(([kind]) => measured[kind]?.delivered ?? 0));
  const finding = `${pluralise(sum, 'message was', 'messages were')} delivered, and the formula predicts ${formatLimits(totalDelivered(expected), runs)}`;
  const isViolated = wrong.length > 0;
  const detail = joinSentences(
    finding,
    why && `${wrong.length > 0 ? 'Cause:' : 'But'} ${why}`,
    wrong.length > 0 ? `These counts differ: ${wrong.join('; ')}` : undefined,
  );
  return { rule: 'election.counts', verdict: verdictKindOf(isViolated, broken), isViolated, finding, detail };
}

const describeMismatch = (what: string, n: number, limits: Limits, runs: number): readonly string[] =>
  n >= limits.least * runs && n <= limits.most * runs ? [] : [`${what}: ${n}, expected ${formatLimits(limits, runs)}`];

const formatLimits = ({ least, most }: Limits, runs: number): string =>
  least === most
    ? `${least * runs}`
    : most === Number.POSITIVE_INFINITY
      ? `at least ${least * runs}`
      : least === 0
        ? `at most ${most * runs}`
        : `${least * runs} to ${most * runs}`;
