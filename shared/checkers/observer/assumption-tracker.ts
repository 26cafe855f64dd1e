/**
 * Holds the broken assumptions of a run, and counts the disturbances of the cluster. A disturbance is any fault or change in the cluster, such as a
 * start, a stop, a lost message, a suspicion or a new leader.
 */
import type { HistoryEvent } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration, Ppm, TrueTime } from '../../time.ts';
import { type BrokenAssumption, BrokenAssumptions, forever } from '../broken-assumptions.ts';
import { Cluster } from '../cluster.ts';
import { Findings } from '../verdict.ts';

/** The limits that the observed algorithms tolerate, and their disabled safeguards. A limit that is omitted is not checked. */
export interface ObserverLimits {
  /** How long after its end a broken assumption can still cause a violation. */
  readonly aftermath: Duration;
  readonly maxDelay?: Duration | undefined;
  /** Selects the message kinds to which the maximum delay applies. */
  readonly isAwaited?: ((kind: string) => boolean) | undefined;
  readonly minDelay?: Duration | undefined;
  /** The possible error of a measured delay, if sender and receiver are on different hosts. */
  readonly timeUncertainty?: ((from: NodeId, to: NodeId) => Duration) | undefined;
  /** Selects the message kinds that are sent without a session (a reliable channel), so that they are neither retransmitted nor ordered. */
  readonly isFairLoss?: ((kind: string) => boolean) | undefined;
  readonly drift?: Ppm | undefined;
  /**
   * Counts a restarted node as falsely suspected until its peers trust it again. Elections leave this unset, because such a suspicion is normal in an
   * election.
   */
  readonly countsRestartSuspicion?: true;
  /** How long a lease lasts at the coordinator, from the moment at which it sends the grant. */
  readonly lease?: Duration | undefined;
  /** The assumptions that a setting breaks for the whole run, such as `fencing` when fencing is off, each with its description. */
  readonly disabledSafeguards?: Readonly<Partial<Record<Assumption, string>>> | undefined;
}

export class AssumptionTracker {
  readonly cluster: Cluster;
  readonly limits: ObserverLimits;
  readonly brokenAssumptions: BrokenAssumptions;
  /** The number of disturbances so far: starts, stops, losses, suspicions, leader changes and other faults. */
  disturbances = 0;
  lastDisturbanceAt = 0 as TrueTime;

  constructor(limits: ObserverLimits, cluster: Cluster = new Cluster()) {
    this.cluster = cluster;
    this.limits = limits;
    this.brokenAssumptions = new BrokenAssumptions(limits.aftermath);
    for (const [assumption, description] of Object.entries(limits.disabledSafeguards ?? {}))
      this.recordExternal(assumption as Assumption, [], description, 0 as TrueTime, forever);
  }

  /** Creates the findings of an invariant with these assumptions. */
  createFindings(invariant: string, assumptions: readonly Assumption[]): Findings {
    return new Findings(invariant, assumptions, this.brokenAssumptions);
  }

  /** Records a broken assumption that was detected elsewhere, without an event as evidence. */
  recordExternal(assumption: Assumption, of: readonly NodeId[], description: string, from: TrueTime, until: TrueTime = from): void {
    this.brokenAssumptions.add({ assumption, of, from, until, description, proof: [] });
  }

  /** Records that the event breaks the assumption: for an instant, unless `span` gives a period. */
  recordBroken(
    event: HistoryEvent,
    assumption: Assumption,
    of: readonly NodeId[],
    description: string,
    span: Partial<Pick<BrokenAssumption, 'from' | 'until'>> = {},
  ): void {
    const { trueUs: at } = event;
    this.recordDisturbance(event);
    this.brokenAssumptions.add({ assumption, of, from: at, until: at, description, proof: [event], ...span });
  }

  /** Records that the assumption is broken from this event until it is explicitly ended. */
  beginBroken(event: HistoryEvent, assumption: Assumption, of: readonly NodeId[], description: string): void {
    this.recordBroken(event, assumption, of, description, { until: forever });
  }

  /** Starts or ends the period in which the assumption is broken. */
  setBroken(event: HistoryEvent, assumption: Assumption, of: readonly NodeId[], isBroken: boolean, description: string): void {
    if (isBroken) this.beginBroken(event, assumption, of, description);
    else this.brokenAssumptions.end(assumption, of, event.trueUs);
  }

  /** Counts a disturbance, which need not break an assumption. */
  recordDisturbance({ trueUs }: HistoryEvent): void {
    this.disturbances += 1;
    this.lastDisturbanceAt = trueUs;
  }
}
