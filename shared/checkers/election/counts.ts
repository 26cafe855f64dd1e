/** Compares the measured message cost of an election with its algorithm's formula. */

import type { Algorithm, Mode } from '../../algorithms/elections/config.ts';
import {
  type ElectionConditions as BaseConditions,
  type ExpectedCount,
  type ExpectedCounts,
  type Limits,
  total,
} from '../../algorithms/elections/cost.ts';
import { electionDescriptorOf } from '../../algorithms/elections/index.ts';
import { majority } from '../../algorithms/elections/safe-bully/votes.ts';
import type { Assumption } from '../../core/assumptions.ts';
import { messageNameOf } from '../../core/message-names.ts';
import { clause, joinClauses, type Text } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { MessageCount } from '../../runtime/history.ts';
import { type BrokenAssumption, forever } from '../broken-assumptions.ts';
import type { Period } from '../faults.ts';
import type { Findings } from '../findings.ts';
import { dataOf, moreSevere, type Verdict, verdictOf } from '../verdict.ts';

export type { ExpectedCounts, Limits } from '../../algorithms/elections/cost.ts';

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

/** A reason why the formulas do not apply. */
export function exemption(assumption: Assumption, description: Text): BrokenAssumption {
  return { assumption, description, of: [], from: 0 as TrueTime, until: forever, proof: [] };
}

/** The formula of safe mode assumes that a candidate wins. Returns the reason if none can. */
export const explainMissingMajority = (mode: Mode, members: number, down: number): BrokenAssumption | undefined =>
  mode === 'safe' && members - down < majority(members)
    ? exemption('no-crash', 'only a minority is up, so no candidate can win')
    : undefined;

/** The expected number of delivered messages of all kinds together. */
export function totalDelivered(expected: ExpectedCounts): Limits {
  const all = Object.values(expected).flatMap((kind) => kind?.delivered ?? []);
  return { least: total(all.map(({ least }) => least)), most: total(all.map(({ most }) => most)) };
}

export interface CountedElections {
  /** `undefined` for a user's program, which has no formula, so that any count holds. */
  readonly expected: ExpectedCounts | undefined;
  readonly measured: Readonly<Record<string, MessageCount>>;
  readonly runs: number;
  /** Why the formulas do not apply, if they do not. */
  readonly broken: BrokenAssumption | undefined;
  /** Whether the run ended before the election did. A count can then be too high, but not too low. */
  readonly isCutShort?: boolean;
}

/** Compares measured and expected counts. A wrong count is a bug only if the cluster was calm `during` the election. */
export function checkElectionCounts(
  findings: Findings,
  { expected, measured, runs, broken, isCutShort = false }: CountedElections,
  during: Period = { since: 0 as TrueTime, at: 0 as TrueTime },
): Verdict {
  const wrong = (Object.entries(expected ?? {}) as [string, ExpectedCount][]).flatMap(([kind, limits]) =>
    (['attempted', 'delivered'] as const).flatMap((outcome) =>
      describeMismatch(
        clause`${messageNameOf(kind)} ${outcome}`,
        measured[kind]?.[outcome] ?? 0,
        { ...limits[outcome], ...(isCutShort && { least: 0 }) },
        runs,
      ),
    ),
  );
  const sum = total(Object.keys(expected ?? measured).map((kind) => measured[kind]?.delivered ?? 0));
  const predicted = expected && `, and the formula predicts ${formatLimits(totalDelivered(expected), runs)}`;
  const description = clause`these counts differ from the formula: ${joinClauses(wrong, '; ')}`;
  return findings.verdictOnCase(
    `${pluralise(sum, 'message was', 'messages were')} delivered${isCutShort ? ', and then the run ended before the election did' : (predicted ?? '')}`,
    wrong.length === 0 ? undefined : { kind: 'wrong-count', ...during, calm: 'quiet', description, proof: [] },
    expected && broken,
  );
}

/** The elections of one or more runs, each of which was counted alone. */
export interface CountedSeries {
  readonly elections: number;
  /** The delivered messages of the first `maxListed` elections. */
  readonly delivered: readonly number[];
  /** The most severe verdict, and which election has it, from 1. */
  readonly worst: Verdict;
  readonly worstIndex: number;
  /** Whether a run ended during one of them. */
  readonly isCutShort: boolean;
}

const maxListed = 10;

export const addToSeries = (
  series: CountedSeries | undefined,
  { verdict, delivered }: { readonly verdict: Verdict; readonly delivered: number },
  isCutShort = false,
): CountedSeries =>
  joinSeries(series, { elections: 1, delivered: [delivered], worst: verdict, worstIndex: 1, isCutShort });

export function joinSeries(first: CountedSeries | undefined, second: CountedSeries): CountedSeries {
  if (first === undefined) return second;
  const worst = moreSevere(first.worst, second.worst);
  return {
    elections: first.elections + second.elections,
    delivered: [...first.delivered, ...second.delivered].slice(0, maxListed),
    worst,
    worstIndex: worst === first.worst ? first.worstIndex : first.elections + second.worstIndex,
    isCutShort: first.isCutShort || second.isCutShort,
  };
}

export interface CountVerdict extends Verdict {
  /** The number of elections, if there were several. */
  readonly elections?: number;
}

export function verdictOnSeries({ elections, delivered, worst, worstIndex, isCutShort }: CountedSeries): CountVerdict {
  const ending = isCutShort && { isCutShort };
  if (elections === 1) return { ...worst, ...ending };
  const summary = `${elections} elections delivered ${delivered.join(' + ')}${elections > maxListed ? ' + …' : ''} messages`;
  const comparison = isCutShort
    ? 'but not every election finished before its run ended'
    : 'as the formula predicts for each';
  const finding = worst.isViolated ? `in election ${worstIndex}, ${worst.finding}` : `${summary}, ${comparison}`;
  const facts = { finding, ...(worst.isViolated ? { summary } : dataOf(finding)) };
  return { ...verdictOf({ ...worst, ...facts }), ...ending, elections };
}

const describeMismatch = (what: Text, n: number, limits: Limits, runs: number): readonly Text[] =>
  n >= limits.least * runs && n <= limits.most * runs
    ? []
    : [clause`${what}: ${n}, expected ${formatLimits(limits, runs)}`];

function formatLimits({ least, most }: Limits, runs: number): string {
  if (least === most) return `${least * runs}`;
  if (most === Number.POSITIVE_INFINITY) return `at least ${least * runs}`;
  if (least === 0) return `at most ${most * runs}`;
  return `${least * runs} to ${most * runs}`;
}
