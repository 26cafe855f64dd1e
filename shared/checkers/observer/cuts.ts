/** Tracks the links that a partition has cut, so that the description of a broken assumption can name the cut that caused it. */
import type { NodeId } from '../../protocol.ts';
import { later, type TrueTime } from '../../time.ts';
import { forever } from '../broken-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { AssumptionTracker } from './assumption-tracker.ts';

export type Cuts = ReturnType<typeof trackCuts>;

export function trackCuts({ cluster, limits }: AssumptionTracker) {
  /** For each node, the peers that it cannot reach and until when. */
  const cuts = new Map<NodeId, ReadonlyMap<NodeId, TrueTime>>();
  const on: EventHandlers = {
    'link.shaped': ({ node, verb: command, to, lasts: duration, trueUs }) => {
      const until = duration === null ? forever : later(trueUs, duration);
      if (command === 'heal') cuts.delete(node);
      if (command === 'partition')
        cuts.set(
          node,
          new Map([...(cuts.get(node) ?? []), ...to.map((id) => [id, Math.max(until, cuts.get(node)?.get(id) ?? 0) as TrueTime] as const)]),
        );
    },
  };
  /** A suffix for a description. Empty unless the link is cut or was cut recently. */
  const towards = (from: NodeId, to: NodeId, at: TrueTime): string =>
    (cuts.get(from)?.get(to) ?? -forever) >= at - limits.aftermath ? `: the link from ${cluster.name(from)} to ${cluster.name(to)} is cut` : '';
  const between = (a: NodeId, b: NodeId, at: TrueTime): string => towards(a, b, at) || towards(b, a, at);
  /** The same suffix, for the first cut link between the node and any member. */
  const around = (node: NodeId, at: TrueTime): string =>
    cuts.size === 0 ? '' : cluster.ids.reduce((found, peer) => found || between(peer, node, at), '');
  return { on, towards, between, around };
}
