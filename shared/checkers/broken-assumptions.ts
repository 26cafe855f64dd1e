/**
 * Records which assumptions were broken, for which nodes and when. A broken assumption has a start and an end, and can
 * still cause a violation for a while after its end.
 *
 * Records of the same assumption and the same nodes that follow each other closely are merged, so that they are
 * reported once.
 */

import type { Assumption } from '../core/assumptions.ts';
import type { NodeId } from '../core/protocol.ts';
import { clause, type Text } from '../core/text/clause.ts';
import { type Duration, later, type TrueTime } from '../core/time.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import { assumptionRetention, mergeGap } from './limits.ts';

export interface BrokenAssumption {
  readonly assumption: Assumption;
  /** The affected node, or both ends of the affected link. Empty for the whole cluster. */
  readonly of: readonly NodeId[];
  readonly from: TrueTime;
  /** `forever` while the assumption is still broken. */
  readonly until: TrueTime;
  readonly description: Text;
  /** Set on a fault that was looked for as a reason, if a different one would do as well. */
  readonly isOneOfSeveral?: boolean;
  /** For an expired lease: the nodes whose faults can have kept the holder from renewing it. Default: all members. */
  readonly dependsOn?: readonly NodeId[];
  readonly proof: readonly HistoryEvent[];
  /** The start of a real cluster, or its first election. It can explain a violation, but puts no invariant at risk. */
  readonly isClusterStart?: boolean;
  /** Set if this is a fault itself, and not an effect of one. All records of one fault have the same key. */
  readonly fault?: string | undefined;
  /** For a clock fault: by how much it shifts the time, or by how much its rate exceeds what is assumed. */
  readonly size?: { readonly us: number } | { readonly ppm: number };
}

export type Reason = Pick<BrokenAssumption, 'description' | 'isOneOfSeveral'>;

/** An effect names its reason only if the history leaves no other. */
export const withReason = (effect: Text, reason: Reason | undefined): Text =>
  reason === undefined || reason.isOneOfSeveral ? effect : clause`${effect}: ${reason.description}`;

/** Describes which broken assumptions could explain a violation at time `at`. */
export interface Cause {
  readonly at: TrueTime;
  /**
   * The time of the earliest event that led to the violation. A broken assumption whose effects had ended by then
   * cannot explain the violation.
   */
  readonly since: TrueTime;
  /** A broken assumption that ended before this time is no cause, because the cluster has recovered from it. */
  readonly overBy?: TrueTime | undefined;
  /** All nodes of the broken assumption must be in this list. Defaults to all nodes. */
  readonly of?: readonly NodeId[];
  /** At least one node of the broken assumption must be in this list. Defaults to all nodes. */
  readonly about?: readonly NodeId[];
  /** The assumptions that could explain the violation. Defaults to those of the invariant. */
  readonly assumptions?: readonly Assumption[];
  /** Excludes the records that the violation cannot depend on, although they concern its nodes. */
  readonly canDependOn?: (broken: BrokenAssumption) => boolean;
}

export const forever = Number.POSITIVE_INFINITY as TrueTime;
/** These are broken only as the result of another fault. That fault is the better cause, even if it has ended. */
const consequences: readonly Assumption[] = ['accurate-detector', 'unexpired-lease'];

/**
 * Whether the record describes a restart that only the console inferred, to bridge missing events. Inferred events have
 * `seq` 0. The node did not really restart, so any other cause is better.
 */
export const isInferredRestart = ({ assumption, from, until, proof }: BrokenAssumption): boolean =>
  proof.some(
    ({ seq, kind }) => seq === 0 && (kind === 'node.started' || (assumption === 'no-crash' && from === until)),
  );

const sizeOf = ({ size = { us: 0 } }: BrokenAssumption): number => ('us' in size ? size.us : size.ppm);

/** A new fault, or a rate that has grown much, must not hide behind the description of the record before it. */
const isDescribedBy = (broken: BrokenAssumption, last: BrokenAssumption): boolean =>
  broken.fault === last.fault && sizeOf(broken) <= 2 * sizeOf(last);

export class BrokenAssumptions {
  /** `aftermath` is how long after its end a broken assumption can still cause a violation. */
  readonly #limits: { readonly aftermath: Duration };
  /** The records by assumption and by affected nodes, in time order. */
  readonly #records = new Map<Assumption, Map<string, readonly BrokenAssumption[]>>();
  /** No record of the assumption ends later than this. */
  readonly #lastEnds = new Map<Assumption, number>();

  readonly #listeners: ((broken: BrokenAssumption) => void)[] = [];

  constructor(limits: { readonly aftermath: Duration }) {
    this.#limits = limits;
  }

  /**
   * Calls the listener after each new record. A record can lie in the past: a pause, for example, is reported only when
   * it ends.
   */
  listen(listener: (broken: BrokenAssumption) => void): void {
    this.#listeners.push(listener);
  }

  add(broken: BrokenAssumption): void {
    const byNodes = this.#records.get(broken.assumption) ?? new Map<string, readonly BrokenAssumption[]>();
    this.#records.set(broken.assumption, byNodes);
    const key = broken.of.join();
    const earlier = (byNodes.get(key) ?? []).filter(({ until }) => later(until, assumptionRetention) >= broken.from);
    const last = earlier.at(-1);
    const isClose = last !== undefined && broken.from - last.until <= mergeGap && last.from - broken.until <= mergeGap;
    const isSame = isClose && isDescribedBy(broken, last);
    if (isClose && !isSame) earlier.splice(-1, 1, { ...last, until: Math.min(last.until, broken.from) as TrueTime });
    // Prefer a record with events that the node has recorded itself, and anything to a restart that did not happen.
    const isBetter =
      last !== undefined &&
      broken.proof.length > 0 &&
      (isInferredRestart(last) || last.proof.every(({ seq }) => seq === 0 && isInferredRestart(broken)));
    const merged = isSame
      ? {
          ...(isBetter ? broken : last),
          ...(last.isClusterStart && { isClusterStart: broken.isClusterStart === true }),
          from: Math.min(last.from, broken.from) as TrueTime,
          until: Math.max(last.until, broken.until) as TrueTime,
        }
      : broken;
    // A record that arrives late must not get behind an open one, which `end` expects to be the last.
    const place = earlier.findLastIndex(({ from }) => from <= broken.from) + 1;
    byNodes.set(key, isSame ? earlier.with(-1, merged) : earlier.toSpliced(place, 0, merged));
    this.#lastEnds.set(
      broken.assumption,
      Math.max(this.#lastEnds.get(broken.assumption) ?? broken.until, broken.until),
    );
    for (const listener of this.#listeners) listener(broken);
  }

  /** Replaces each record about this node. */
  revise(node: NodeId, change: (broken: BrokenAssumption) => BrokenAssumption): void {
    for (const byNodes of this.#records.values()) {
      const records = byNodes.get(`${node}`);
      if (records !== undefined) byNodes.set(`${node}`, records.map(change));
    }
  }

  /** Ends the open record of this assumption for these nodes, if there is one. */
  end(assumption: Assumption, of: readonly NodeId[], at: TrueTime): void {
    const byNodes = this.#records.get(assumption);
    if (byNodes === undefined) return;
    const key = of.join();
    const records = byNodes.get(key);
    if (records?.at(-1)?.until !== forever) return;
    byNodes.set(key, [...records.slice(0, -1), { ...(records.at(-1) as BrokenAssumption), until: at }]);
    this.#lastEnds.set(
      assumption,
      [...byNodes.values()].flat().reduce((last, { until }) => Math.max(last, until), at as number),
    );
  }

  /**
   * Finds a broken assumption that matches the cause. An assumption that is still broken at `at` is preferred.
   * Otherwise the order of `assumptions` decides. Within one assumption, the nodes in `involved` come first, in order.
   */
  findExplanation(
    assumptions: readonly Assumption[],
    cause: Cause,
    involved: readonly NodeId[] = [],
    counts: (broken: BrokenAssumption) => boolean = () => true,
  ): BrokenAssumption | undefined {
    const matches = (broken: BrokenAssumption): boolean => this.#canExplain(broken, cause) && counts(broken);
    const closeness = ({ of: ids }: BrokenAssumption): number =>
      ids.filter((id) => involved.includes(id)).length + (ids.length > 0 && ids[0] === involved[0] ? 0.5 : 0);
    // Every invariant asks at every snapshot, and nearly always in vain, so the search allocates little.
    const found: BrokenAssumption[] = [];
    for (const assumption of assumptions) {
      const byNodes = this.#records.get(assumption);
      if (byNodes === undefined || Number(this.#lastEnds.get(assumption)) + this.#limits.aftermath < cause.since)
        continue;
      const latest = Array.from(byNodes.values(), (records) => records.findLast(matches));
      found.push(...latest.filter((broken) => broken !== undefined).sort((a, b) => closeness(b) - closeness(a)));
    }
    if (found.length === 0) return undefined;
    const real = found.filter((broken) => !isInferredRestart(broken));
    const isEffect = ({ assumption }: BrokenAssumption): boolean =>
      consequences.includes(assumption) && assumption !== real[0]?.assumption;
    return real.find((broken) => broken.until >= cause.at && !isEffect(broken)) ?? real[0] ?? found[0];
  }

  /** Every broken assumption that matches the cause. */
  listExplanations(assumptions: readonly Assumption[], cause: Cause): readonly BrokenAssumption[] {
    return assumptions
      .flatMap((assumption) => [...(this.#records.get(assumption)?.values() ?? [])].flat())
      .filter((broken) => this.#canExplain(broken, cause));
  }

  findFirst(assumption: Assumption): BrokenAssumption | undefined {
    return [...(this.#records.get(assumption)?.values() ?? [])][0]?.[0];
  }

  #canExplain(broken: BrokenAssumption, { since, at, overBy, of, about, canDependOn }: Cause): boolean {
    if (overBy !== undefined && broken.until < overBy) return false;
    if (broken.from > at || later(broken.until, this.#limits.aftermath) < since) return false;
    const concernsNodes =
      broken.of.length === 0 ||
      ((of === undefined || broken.of.every((id) => of.includes(id))) &&
        (about === undefined || broken.of.some((id) => about.includes(id))));
    return concernsNodes && (canDependOn?.(broken) ?? true);
  }
}

/** The two nodes in ascending order, for relations that are symmetric. */
export const sortedPair = (a: NodeId, b: NodeId): readonly NodeId[] => (a < b ? [a, b] : [b, a]);
