/** Which links an operator has cut, so that a breach that follows from a cut can name it. */
import type { NodeId } from '../../protocol.ts';
import { later, type TrueTime } from '../../time.ts';
import { forever } from '../breaches.ts';
import type { Fold } from '../rule.ts';
import type { Monitor } from './monitor.ts';

export type Cuts = ReturnType<typeof cutsOf>;

export function cutsOf({ cluster, limits }: Monitor) {
  /** By process, whom it does not reach, and until when. */
  const cuts = new Map<NodeId, ReadonlyMap<NodeId, TrueTime>>();
  const on: Fold = {
    'link.shaped': ({ node, verb, to, lasts, trueUs }) => {
      const until = lasts === null ? forever : later(trueUs, lasts);
      if (verb === 'heal') cuts.delete(node);
      if (verb === 'partition')
        cuts.set(
          node,
          new Map([...(cuts.get(node) ?? []), ...to.map((id) => [id, Math.max(until, cuts.get(node)?.get(id) ?? 0) as TrueTime] as const)]),
        );
    },
  };
  /** The end of a sentence; empty where this link is not cut, and was not a moment ago. */
  const towards = (from: NodeId, to: NodeId, at: TrueTime): string =>
    (cuts.get(from)?.get(to) ?? -forever) >= at - limits.aftermath ? `: what ${cluster.name(from)} says to ${cluster.name(to)} is cut` : '';
  const between = (a: NodeId, b: NodeId, at: TrueTime): string => towards(a, b, at) || towards(b, a, at);
  /** The same of the first link between a process and any member. */
  const around = (node: NodeId, at: TrueTime): string =>
    cuts.size === 0 ? '' : cluster.ids.reduce((found, peer) => found || between(peer, node, at), '');
  return { on, towards, between, around };
}
