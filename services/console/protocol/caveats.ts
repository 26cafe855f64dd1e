/** What is to be known of everything that the control room shows, in a sentence each, for its page and the command line alike. */
import type { BuildView, HostView, StateView } from './live-frames.ts';

export const caveatsOf = ({ builds, hosts }: Pick<StateView, 'builds' | 'hosts'>): readonly string[] => [
  ...(hosts.length > 1 ? [severalHosts(hosts)] : []),
  ...(builds.length > 1 ? [`mixed versions: ${builds.map(build).join('; ')}`] : []),
];

/** How far the true time of two hosts may be apart, in microseconds: each is within an error of the truth. Infinite where nobody knows. */
export function apartUs(hosts: readonly HostView[]): number {
  if (hosts.length < 2) return 0;
  const errors = hosts.map(({ maximumUs }) => maximumUs ?? Number.POSITIVE_INFINITY).toSorted((a, b) => b - a);
  return errors.slice(0, 2).reduce((sum, error) => sum + error, 0);
}

function severalHosts(hosts: readonly HostView[]): string {
  const apart = apartUs(hosts);
  if (hosts.some(({ source }) => source === 'counter'))
    return `${hosts.length} hosts, and no true time that they share: set TRUE_TIME=hosts for every node and the console`;
  if (!Number.isFinite(apart)) return `${hosts.length} hosts, some of which vouch for no clock: true time is unknown, and what rests on it undecided`;
  return `${hosts.length} hosts: true time is that of their own clocks, which may be ${(apart / 1e3).toFixed(1)} ms apart; what is closer than that is undecided`;
}

const build = ({ version, wire, nodes }: BuildView): string => `${version} (wire ${wire || 'unknown'}) on ${nodes.join(', ')}`;
