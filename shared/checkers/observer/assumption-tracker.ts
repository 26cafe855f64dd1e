/**
 * Holds what one family of algorithms needs for its verdicts: its broken assumptions, and whether the cluster is calm
 * enough for it.
 */

import type { Assumption } from '../../core/assumptions.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { Text } from '../../core/text/clause.ts';
import type { Duration, Ppm, TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { type BrokenAssumption, BrokenAssumptions, forever, type Reason, withReason } from '../broken-assumptions.ts';
import { Calm, type CalmNeeds } from '../calm.ts';
import type { Cluster } from '../cluster.ts';
import type { Faults } from '../faults.ts';
import { Findings } from '../findings.ts';

/**
 * The limits that the observed algorithms tolerate, and their disabled safeguards. A limit that is omitted is not
 * checked.
 */
export interface ObserverLimits extends CalmNeeds {
  /**
   * Whether a fault can affect only the nodes that it concerns. Otherwise its effects may spread through the messages
   * of the algorithms.
   */
  readonly areFaultsLocal?: true;
  /** The assumptions from whose failure the algorithm does not recover, for an invariant. */
  readonly lastingFor?: ((invariant: string) => readonly Assumption[]) | undefined;
  /** The longest delay that the algorithms allow for a kind of message, or `undefined` if they allow any. */
  readonly maxDelayOf?: ((kind: string) => Duration | undefined) | undefined;
  readonly minDelay?: Duration | undefined;
  /** The possible error of a measured delay, if sender and receiver are on different hosts. */
  readonly timeUncertainty?: ((from: NodeId, to: NodeId) => Duration) | undefined;
  /** Selects the message kinds that are sent without a session, so that they are neither retransmitted nor ordered. */
  readonly isFairLoss?: ((kind: string) => boolean) | undefined;
  readonly drift?: Ppm | undefined;
  /**
   * Counts a restarted node as falsely suspected until its peers trust it again. Elections leave this unset, because
   * such a suspicion is normal in an election.
   */
  readonly countsRestartSuspicion?: true;
  /** How long a lease lasts at the coordinator, from the moment at which it sends the grant. */
  readonly lease?: Duration | undefined;
  /**
   * The assumptions that a setting breaks for the whole run, such as `fencing` when fencing is off, each with its
   * description.
   */
  readonly disabledSafeguards?: Readonly<Partial<Record<Assumption, string>>> | undefined;
}

type Details = Partial<Pick<BrokenAssumption, 'from' | 'until' | 'isClusterStart' | 'fault' | 'size' | 'dependsOn'>> & {
  readonly reason?: Reason | undefined;
};

export class AssumptionTracker {
  readonly cluster: Cluster;
  readonly limits: ObserverLimits;
  readonly brokenAssumptions: BrokenAssumptions;
  readonly faults: Faults;
  readonly calm: Calm;
  /** See `Premises`. */
  isWatched = false;

  constructor(limits: ObserverLimits, { cluster, faults }: { readonly cluster: Cluster; readonly faults: Faults }) {
    this.cluster = cluster;
    this.faults = faults;
    this.limits = limits;
    this.brokenAssumptions = new BrokenAssumptions(limits);
    this.calm = new Calm(cluster, faults, this.brokenAssumptions, limits);
    for (const [assumption, description] of Object.entries(limits.disabledSafeguards ?? {}))
      this.recordExternal(assumption as Assumption, [], description, 0 as TrueTime, forever);
  }

  /** Creates the findings of an invariant with these assumptions. */
  createFindings(invariant: string, assumptions: readonly Assumption[]): Findings {
    const { brokenAssumptions, faults, calm, limits } = this;
    const findLastingDamage = (at: TrueTime): BrokenAssumption | undefined => {
      const lasting = limits.lastingFor?.(invariant) ?? [];
      const ever = { since: 0 as TrueTime, at };
      // A history does not record every lost frame, and the damage may have been done while events were missed.
      return (
        brokenAssumptions.findExplanation(lasting, ever) ??
        (lasting.includes('no-loss') ? faults.findLoss(ever) : undefined) ??
        (lasting.length > 0
          ? brokenAssumptions.findExplanation(['awake-observer', 'complete-history'], ever)
          : undefined)
      );
    };
    return new Findings(invariant, assumptions, {
      brokenAssumptions,
      calm,
      faults,
      areFaultsLocal: limits.areFaultsLocal ?? false,
      findLastingDamage,
      isWatched: () => this.isWatched,
    });
  }

  /** Records a broken assumption that was detected elsewhere, without an event as evidence. */
  recordExternal(
    assumption: Assumption,
    of: readonly NodeId[],
    description: Text,
    from: TrueTime,
    until: TrueTime = from,
  ): void {
    this.brokenAssumptions.add({ assumption, of, from, until, description, proof: [] });
  }

  /**
   * Records that the event breaks the assumption: for an instant, unless `span` gives a period. A `reason` is added to
   * the description.
   */
  recordBroken(
    event: HistoryEvent,
    assumption: Assumption,
    of: readonly NodeId[],
    description: Text,
    { reason, ...span }: Details = {},
  ): void {
    const { trueUs: at } = event;
    this.calm.noteChange(at);
    const described = withReason(description, reason);
    this.brokenAssumptions.add({
      assumption,
      of,
      from: at,
      until: at,
      description: described,
      proof: [event],
      ...span,
    });
  }

  /** What is true of a node that has not stopped, and has seemed to at `at`. A paused node is not running. */
  describeAlive(node: NodeId, at: TrueTime): string {
    const period = { since: (at - this.faults.detectionTime) as TrueTime, at };
    const silence = this.brokenAssumptions.findExplanation(['no-long-pause'], { at, since: at, about: [node] });
    return this.faults.pausesNode(node, period) || silence !== undefined ? 'was still up' : 'was running';
  }

  /** Records that the assumption is broken from this event until it is explicitly ended. */
  beginBroken(event: HistoryEvent, assumption: Assumption, of: readonly NodeId[], description: Text): void {
    this.recordBroken(event, assumption, of, description, { until: forever });
  }

  /** Starts or ends the period in which the assumption is broken. */
  setBroken(
    event: HistoryEvent,
    assumption: Assumption,
    of: readonly NodeId[],
    isBroken: boolean,
    description: Text,
    more: Details = {},
  ): void {
    if (isBroken) this.recordBroken(event, assumption, of, description, { until: forever, ...more });
    else this.brokenAssumptions.end(assumption, of, event.trueUs);
  }

  /** A partition that has recently cut a link between one of `some` and one of `others`. */
  findRecentCut(at: TrueTime, some: readonly NodeId[], others: readonly NodeId[]): BrokenAssumption | undefined {
    return this.faults.findCut({ since: (at - this.limits.aftermath) as TrueTime, at }, some, others);
  }
}
