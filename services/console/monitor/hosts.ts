/** Groups the nodes by host, with each host's error bound on true time. */
import type { HostView } from '../protocol/live-frames.ts';
import type { NodeRecord } from './node-record.ts';

export function hostsOf(nodes: readonly NodeRecord[]): readonly HostView[] {
  const hosts = Map.groupBy(
    nodes.filter(({ bootId }) => bootId !== undefined),
    ({ bootId }) => bootId,
  );
  return [...hosts.values()].map((hostNodes) => ({
    nodes: hostNodes.map(({ name }) => name),
    source: hostNodes.find(({ host }) => host !== undefined)?.host?.source ?? 'unknown',
    estimatedUs: maxError(hostNodes.map(({ host }) => host?.estimatedUs ?? null)),
    maximumUs: maxError(hostNodes.map(({ host }) => host?.maximumUs ?? null)),
  }));
}

const maxError = (errors: readonly (number | null)[]): number | null =>
  errors.includes(null) ? null : Math.max(...errors.map((error) => error ?? 0));
