/** One-sentence warnings that apply to everything the console shows. The web UI and the CLI both display them. */

import { describeDuration } from '../../core/text/duration.ts';
import type { HostView, NodeView, StateView } from './live-frames.ts';

export const caveatsOf = ({ nodes, hosts }: Pick<StateView, 'nodes' | 'hosts'>): readonly string[] => [
  ...describeOtherVersions(nodes),
  ...(hosts.length > 1 ? [describeHosts(hosts)] : []),
];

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
