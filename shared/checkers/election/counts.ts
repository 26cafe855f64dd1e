/** What an election costs, in the closed form of its algorithm, beside what it did cost. */
import type { Algorithm, Mode } from '../../elections/config.ts';
import { type Expected, type Limits, type Circumstances as OfElection, type Theory, total } from '../../elections/cost.ts';
import { aboutElection } from '../../elections/index.ts';
import type { MessageCount } from '../../history.ts';
import { finding, type Verdict } from '../verdict.ts';

export type { Limits, Theory } from '../../elections/cost.ts';

export interface Circumstances extends OfElection {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
}

export function theory(c: Circumstances): Theory {
  const alive = c.ids.filter((id) => !c.down.includes(id));
  const initiators = c.initiators.filter((id) => alive.includes(id));
  if (initiators.length === 0) return {};
  return aboutElection(c.algorithm, c.mode).cost(c, { alive, first: Math.min(...initiators), initiators: initiators.length });
}

/** What all kinds together cost, delivered. */
export function delivered(expected: Theory): Limits {
  const all = Object.values(expected).flatMap((kind) => kind?.delivered ?? []);
  return { least: total(all.map(({ least }) => least)), most: total(all.map(({ most }) => most)) };
}

/** Measured beside expected, over `runs` runs. `why` says what did not hold of what the forms take for granted, and `broken` which assumption that is. */
export function judgeCounts(
  expected: Theory,
  measured: Readonly<Record<string, MessageCount>>,
  runs: number,
  why: string | undefined,
  broken: string | undefined = why,
): Verdict {
  const kinds = Object.entries(expected) as [string, Expected][];
  const wrong = kinds.flatMap(([kind, limits]) =>
    (['attempted', 'delivered'] as const).flatMap((fate) => outside(`${kind} ${fate}`, measured[kind]?.[fate] ?? 0, limits[fate], runs)),
  );
  const sum = total(kinds.map(([kind]) => measured[kind]?.delivered ?? 0));
  const detail = [`${sum} delivered, expected ${formatLimits(delivered(expected), runs)}`, ...wrong, ...(why === undefined ? [] : [why])];
  return { rule: 'election.counts', verdict: finding(wrong.length > 0, broken), detail: detail.join('; ') };
}

const outside = (what: string, n: number, limits: Limits, runs: number): readonly string[] =>
  n >= limits.least * runs && n <= limits.most * runs ? [] : [`${what}: ${n}, expected ${formatLimits(limits, runs)}`];

const formatLimits = ({ least, most }: Limits, runs: number): string =>
  least === most
    ? `${least * runs}`
    : most === Number.POSITIVE_INFINITY
      ? `at least ${least * runs}`
      : least === 0
        ? `at most ${most * runs}`
        : `${least * runs} to ${most * runs}`;
