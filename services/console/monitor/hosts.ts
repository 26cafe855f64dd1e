/** On which hosts the nodes run, and how far each vouches for what it takes for true time. */
import type { HostView } from '../protocol/live-frames.ts';
import type { Watched } from './watched.ts';

export function hostsOf(nodes: readonly Watched[]): readonly HostView[] {
  const hosts = Map.groupBy(
    nodes.filter(({ bootId }) => bootId !== undefined),
    ({ bootId }) => bootId,
  );
  return [...hosts.values()].map((here) => ({
    nodes: here.map(({ name }) => name),
    source: here.find(({ host }) => host !== undefined)?.host?.source ?? 'unknown',
    estimatedUs: worst(here.map(({ host }) => host?.estimatedUs ?? null)),
    maximumUs: worst(here.map(({ host }) => host?.maximumUs ?? null)),
  }));
}

const worst = (errors: readonly (number | null)[]): number | null => (errors.includes(null) ? null : Math.max(...errors.map((error) => error ?? 0)));
