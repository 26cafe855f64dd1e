/**
 * Finds a round of Berkeley's algorithm in which a minority sets the time. After an election or a partition, the members
 * begin to answer a coordinator one by one. The clocks that it has read so far can then outvote the first member of a
 * majority that agrees, and the round's own readings show nothing wrong. So this check reads the true clocks.
 */

import { maxRefusals } from '../../algorithms/clocks/berkeley/safeguards/missing-members.ts';
import type { NodeId } from '../../core/protocol.ts';
import { clause, type Text } from '../../core/text/clause.ts';
import { type Duration, longest, minus, none, sum } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import { targetErrorAt } from '../../runtime/oracle.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';
import type { SegmentsByNode } from './bound.ts';
import type { CountedClocks, GammaOf } from './counted-clocks.ts';

/** What a coordinator has heard since it took over, or since its last result. */
interface Wait {
  /** The rounds that it has refused since one in which nobody answered, including that one. */
  readonly refusals: number;
  /** The peers that answered in the previous round, and in the current one. */
  readonly answeredBefore: ReadonlySet<NodeId>;
  readonly answered: Set<NodeId>;
  /** The largest error of a reading in the current round. */
  error: Duration;
}

export interface MinorityCheck {
  readonly on: EventHandlers;
  /** Says how the round overruled a majority, if it did. It must be called before `on` has the event. */
  findMistake(event: EventOf<'berkeley.round-finished'>): Text | undefined;
}

export function trackMinorityRounds(
  segments: SegmentsByNode,
  { cluster, faults }: Observer,
  gammaOf: GammaOf,
  countedClocks: CountedClocks,
): MinorityCheck {
  const waits = new Map<NodeId, Wait>();

  const beginWait = (node: NodeId, refusals: number, answeredBefore: ReadonlySet<NodeId> = new Set()): unknown =>
    waits.set(node, { refusals, answeredBefore, answered: new Set(), error: none });

  function findMistake({
    node,
    trueUs: at,
    average,
    counted,
    rule,
  }: EventOf<'berkeley.round-finished'>): Text | undefined {
    const wait = waits.get(node);
    const own = segments.get(node);
    const isMajority = (count: number): boolean => 2 * count > cluster.members.size;
    // Releases that do not record `counted` did not wait.
    if (counted === undefined || (rule === 'gamma' && isMajority(counted.length))) return undefined;
    // The wait has a limit, because a poll may never arrive.
    if (own === undefined || wait === undefined || wait.refusals >= maxRefusals) return undefined;
    const samples = countedClocks.correctedSamplesOf(node);
    const missing = cluster.live.filter((id) => id !== node && !wait.answered.has(id));
    if (missing.length === 0 || samples.every(({ of }) => wait.answeredBefore.has(of))) return undefined;

    const { error } = wait;
    const gamma = gammaOf(node);
    const isMoved = (offset: Duration): boolean => Math.abs(offset - average) > sum(gamma, gamma, error, error);
    const read = [...(countedClocks.isCorrected(node) ? [{ of: node, offset: none }] : []), ...samples];
    const reachable = missing.flatMap((of) => {
      const segment = segments.get(of);
      const isCutOff = faults.findCut({ since: at, at }, [node], [of]) !== undefined;
      return segment === undefined || isCutOff || !countedClocks.isCorrected(of)
        ? []
        : [{ of, offset: minus(targetErrorAt(segment, at), targetErrorAt(own, at)) }];
    });
    for (const moved of read.filter(({ offset }) => isMoved(offset))) {
      const agreeing = [...read, ...reachable].filter(
        ({ offset }) => isMoved(offset) && Math.abs(offset - moved.offset) <= sum(gamma, error),
      );
      const unread = agreeing.filter((clock) => reachable.includes(clock)).map(({ of }) => of);
      if (isMajority(agreeing.length) && unread.length > 0)
        return clause`moved ${cluster.name(moved.of)} away from the time of a majority, without waiting for ${cluster.formatNames(unread)}`;
    }
    return undefined;
  }

  return {
    findMistake,
    on: {
      'node.started': ({ node }) => waits.delete(node),
      'berkeley.round-started': ({ node, round }) => round === 1 && beginWait(node, 0),
      readsMessage: (kind) => kind === 'berkeley.report',
      'message.received': ({ node, from }) => waits.get(node)?.answered.add(from),
      'berkeley.sampled': ({ node, of, error }) => {
        const wait = waits.get(node);
        if (wait === undefined) return;
        wait.answered.add(of);
        wait.error = longest(wait.error, error);
      },
      'berkeley.round-refused': ({ node }) => {
        const wait = waits.get(node);
        if (wait !== undefined) beginWait(node, wait.answered.size === 0 ? 1 : wait.refusals + 1, wait.answered);
      },
      'berkeley.round-finished': ({ node }) => beginWait(node, 0, waits.get(node)?.answered),
    },
  };
}
