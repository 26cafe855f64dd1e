/**
 * The message count of Chang and Roberts' election on a ring in any order.
 *
 * A candidate's id travels to the first node along the ring that has a higher id, which drops it and becomes a
 * candidate itself. The highest id travels the whole ring. If all n nodes start, that is 2n − 1 messages on an
 * ascending ring and n(n + 1)/2 on a descending one.
 */
import { type ElectionConditions, type ExpectedCounts, forwardedCount, type Participants, total } from '../cost.ts';

export function cost(
  { ring: order, initiators, together, equalDelays }: ElectionConditions,
  { alive }: Participants,
): ExpectedCounts {
  const n = alive.length;
  if (n === 1) return { 'chang-roberts.election': forwardedCount(0), 'chang-roberts.elected': forwardedCount(0) };
  const ring = order?.filter((id) => alive.includes(id)) ?? alive;
  const highest = Math.max(...alive);
  const starters = initiators.filter((id) => alive.includes(id));
  const candidates = new Set(starters);
  // The loop also visits the candidates that it adds.
  for (const id of candidates) candidates.add(journeyOf(id, ring).end);
  const hopsOf = (ids: ReadonlySet<number>): number => total([...ids].map((id) => journeyOf(id, ring).hops));
  const max = hopsOf(candidates);
  // With unequal delays a higher id can overtake a lower one, and a node that has forwarded the higher id does not
  // become a candidate.
  const canOvertake = (order !== undefined || initiators.length > 1) && !equalDelays;
  function fewestHops(): number {
    if (together === false) return n;
    return canOvertake ? hopsOf(new Set([...starters, highest])) : max;
  }
  const min = fewestHops();
  return { 'chang-roberts.election': forwardedCount(max, min), 'chang-roberts.elected': forwardedCount(n) };
}

/** The first node after `id` on the ring whose id is at least as high, and the number of hops to that node. */
function journeyOf(id: number, ring: readonly number[]): { readonly end: number; readonly hops: number } {
  const start = ring.indexOf(id);
  const ahead = [...ring.slice(start + 1), ...ring.slice(0, start + 1)];
  const index = ahead.findIndex((other) => other >= id);
  return { end: ahead[index] ?? id, hops: index + 1 };
}
