/** One-sentence warnings that apply to everything the console shows. The web UI and the CLI both display them. */

import { type Problem, problemsOf } from '../../checkers/standing.ts';
import type { Judgement, Verdict } from '../../checkers/verdict.ts';
import { describeDuration } from '../../core/text/duration.ts';
import type { HostView, NodeView, StateView } from '../frames/live-frames.ts';

type Circumstances = Pick<StateView, 'isBusy' | 'unlistedId'>;

export const caveatsOf = ({
  nodes,
  hosts,
  ...rest
}: Pick<StateView, 'nodes' | 'hosts'> & Circumstances): readonly string[] => [
  ...describeCircumstances(rest),
  ...describeOtherVersions(nodes),
  ...(hosts.length > 1 ? [describeHosts(hosts)] : []),
];

/** The console also logs these, because no other line of its log says them. */
export const describeCircumstances = ({ isBusy, unlistedId }: Circumstances): readonly string[] => [
  ...(isBusy
    ? ['This computer is too busy, so nodes answer late and some checks are skipped: close other programs.']
    : []),
  ...(typeof unlistedId === 'number'
    ? [`Node ${unlistedId} has a container, but is missing from CLUSTER: add it there, and type docker compose up.`]
    : []),
];

/** The verdicts for a summary. While the computer is too busy, that warning replaces what cannot be decided. */
export const summarisedVerdictsOf = ({
  verdicts,
  isBusy,
}: Pick<StateView, 'verdicts' | 'isBusy'>): readonly Verdict[] =>
  verdicts.flatMap((one) => {
    if (!isBusy || one.verdict !== 'inconclusive') return [one];
    return one.ongoing?.verdict === 'expected-violation' ? [{ ...one, ...one.ongoing }] : [];
  });

/** Whether a check has no result because the console or a node did not run for a while. That is no sign of a bug. */
export const isSkipped = ({ verdict, cause }: Judgement): boolean =>
  verdict === 'inconclusive' && (cause?.assumption === 'awake-observer' || cause?.assumption === 'no-long-pause');

/** The problems that a view names. */
export const summarisedProblemsOf = (state: Pick<StateView, 'verdicts' | 'isBusy'>): readonly Problem[] =>
  problemsOf(summarisedVerdictsOf(state)).filter((problem) => !isSkipped(problem));

/** The verdicts that have no result, and that the views do not name for that. */
export function skippedVerdictsOf(state: Pick<StateView, 'verdicts' | 'isBusy'>): readonly Verdict[] {
  const named = summarisedProblemsOf(state).map(({ of }) => of.rule);
  return state.verdicts.filter(({ verdict, rule }) => verdict === 'inconclusive' && !named.includes(rule));
}

function describeOtherVersions(nodes: readonly NodeView[]): readonly string[] {
  const names = nodes.flatMap(({ name, hasOtherVersion }) => (hasOtherVersion ? [name] : []));
  if (names.length === 0) return [];
  return [`another version of Lockstep runs on ${names.join(', ')}: restart all nodes together, with the same version`];
}

/** The checks wait for the events of a node that does not report. The text is empty if they are up to date. */
export const describeCheckDelay = ({ checkDelayUs }: Pick<StateView, 'checkDelayUs'>): string =>
  checkDelayUs > 0 ? `The verdicts are at least ${checkDelayUs / 1e6} s old.` : '';

/**
 * Returns the most by which two hosts can disagree about true time, in microseconds: the sum of the two largest error
 * bounds. The result is infinite if a bound is unknown.
 */
export function maxHostSkewUs(hosts: readonly HostView[]): number {
  if (hosts.length < 2) return 0;
  const errors = hosts.map(({ maximumUs }) => maximumUs ?? Number.POSITIVE_INFINITY).toSorted((a, b) => b - a);
  return errors.slice(0, 2).reduce((sum, error) => sum + error, 0);
}

function describeHosts(hosts: readonly HostView[]): string {
  const skewUs = maxHostSkewUs(hosts);
  if (hosts.some(({ source }) => source === 'counter'))
    return `${hosts.length} hosts without a shared true time: set TRUE_TIME=hosts for every node and the console`;
  if (!Number.isFinite(skewUs))
    return `${hosts.length} hosts, some without a clock error bound: true time is unknown, so checks that need it are inconclusive`;
  return `${hosts.length} hosts: true time comes from their own clocks, which may be ${describeDuration(skewUs)} apart; smaller differences are inconclusive`;
}
