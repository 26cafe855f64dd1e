/**
 * The one definition of a calm cluster. An algorithm promises to make progress, and to recover from a fault, only while
 * the cluster is calm.
 *
 * | Level     | The cluster is calm if                                                                                      |
 * |-----------|-------------------------------------------------------------------------------------------------------------|
 * | `quiet`   | its settings can work together, no node starts, stops or pauses, and no link fault exceeds a low loss rate  |
 * | `trusted` | and the failure detectors have noticed every start and stop, and no fault makes them suspect a running node |
 * | `led`     | and all running members follow one running leader                                                           |
 *
 * Elections and locks need `trusted`. Clocks, and locks with a coordinator or a token, need `led`.
 */

import type { Assumption } from '../core/assumptions.ts';
import type { ProgramPart } from '../core/program.ts';
import type { NodeId } from '../core/protocol.ts';
import { clause } from '../core/text/clause.ts';
import { type Duration, later, none, sum, type TrueTime } from '../core/time.ts';
import { type BrokenAssumption, type BrokenAssumptions, type Cause, forever } from './broken-assumptions.ts';
import type { Cluster } from './cluster.ts';
import type { Faults } from './faults.ts';
import type { EventHandlers } from './invariant-checker.ts';
import { minLookInterval } from './limits.ts';

export type CalmLevel = 'quiet' | 'trusted' | 'led';

type Scope = Pick<Cause, 'since' | 'at' | 'overBy' | 'of'>;

/** A start comes last, because every run begins with one, and any other disturbance says more. */
const assumptionsOf: Readonly<Record<CalmLevel, readonly Assumption[]>> = {
  quiet: ['no-long-pause', 'no-loss', 'bounded-delay', 'stable-membership'],
  trusted: ['no-long-pause', 'accurate-detector', 'no-loss', 'bounded-delay', 'stable-membership'],
  led: [
    'no-long-pause',
    'accurate-detector',
    'no-loss',
    'bounded-delay',
    'one-coordinator',
    'stable-leader',
    'stable-membership',
  ],
};

/** What the observed algorithms need of their cluster. */
export interface CalmNeeds {
  /** How long a disturbance can still have an effect after its end. */
  readonly aftermath: Duration;
  /** Selects the message kinds on which the algorithms depend. Default: all. */
  readonly isNeeded?: ((kind: string) => boolean) | undefined;
  /** The family of the algorithms. Its settings must be able to work together. */
  readonly part?: ProgramPart | undefined;
}

export class Calm {
  /**
   * Counts every disturbance, and every lost message too. A count of messages or entries is comparable only while this
   * stays the same.
   */
  changes = 0;
  lastChangeAt = 0 as TrueTime;
  readonly #cluster: Cluster;
  readonly #faults: Faults;
  readonly #broken: BrokenAssumptions;
  readonly #needs: CalmNeeds;
  /** When a failure detector last noticed a start or a stop. */
  #noticedAt = 0 as TrueTime;
  /** The members that have followed no leader since their start, and may be waiting for the others. */
  readonly #waiting = new Map<NodeId, { readonly startedAt: TrueTime; isReturn: boolean; until: TrueTime }>();
  #lastWaitEnd = 0 as TrueTime;
  /** The start of the latest calm period that was long enough to recover in, and when to look for the next one. */
  #recoveredAt = 0 as TrueTime;
  #nextLookAt = 0;

  constructor(cluster: Cluster, faults: Faults, broken: BrokenAssumptions, needs: CalmNeeds) {
    this.#cluster = cluster;
    this.#faults = faults;
    this.#broken = broken;
    this.#needs = needs;
  }

  /** These handlers must receive each event after the checkers and before the cluster. */
  readonly on: EventHandlers = {
    each: (_event, _node, at) => {
      if (at < this.#nextLookAt) return;
      this.#nextLookAt = at + Math.max(this.#needs.aftermath / 2, minLookInterval);
      this.#recoveredAt = this.recoveredSince((at - 1) as TrueTime);
    },
    'node.started': (event, node, at) => {
      if (event.role !== 'member' || this.#faults.isBeginning(event)) return;
      this.#endWait(node, at);
      const { waits } = this.#faults;
      if (waits) this.#waiting.set(node, { startedAt: at, isReturn: false, until: later(at, waits.atStart) });
    },
    'election.elected': (_event, node, at) => this.#endWait(node, at),
    'heartbeat.trusted': ({ peer }, node, at) => {
      this.#extendWait(node, peer, at);
      if (!this.#cluster.detectorStateOf(node).has(peer)) this.#noteNoticed(at);
    },
    'heartbeat.suspected': ({ peer }, _, at) => !this.#cluster.up.has(peer) && this.#noteNoticed(at),
  };

  /** Until this time, a member that has started may be waiting for the others. */
  get waitsEnd(): TrueTime {
    let end = this.#lastWaitEnd;
    for (const node of this.#waiting.keys()) end = Math.max(end, this.#waitEndOf(node)) as TrueTime;
    return end;
  }

  noteChange(at: TrueTime): void {
    this.changes += 1;
    this.lastChangeAt = at;
  }

  /**
   * The reason why the cluster was not calm at some time from `since` until now, which is `at`. With `of`, only the
   * faults among these nodes count. Otherwise those of all nodes but the devices do.
   */
  findDisturbance(level: CalmLevel, { since, at, overBy, of }: Scope): BrokenAssumption | undefined {
    const { aftermath, isNeeded = () => true } = this.#needs;
    const nodes = of ?? this.#cluster.membersAndLedger;
    return (
      this.conflictsAt(level)[0] ??
      this.#faults.findDisturbance({ since: (since - aftermath) as TrueTime, at, overBy }, nodes, isNeeded) ??
      (level === 'led' ? this.#findMissingLeader(at) : undefined) ??
      this.#broken.findExplanation(assumptionsOf[level], { since, at, overBy, of: nodes }) ??
      (level === 'quiet' ? undefined : this.#findUnnoticedChange(since))
    );
  }

  /** All the faults and broken assumptions from which `findDisturbance` chooses. */
  listDisturbances(level: CalmLevel, { since, at, overBy, of }: Scope): readonly BrokenAssumption[] {
    const { aftermath, isNeeded = () => true } = this.#needs;
    const nodes = of ?? this.#cluster.membersAndLedger;
    return [
      ...this.#faults.listDisturbances({ since: (since - aftermath) as TrueTime, at, overBy }, nodes, isNeeded),
      ...this.#broken.listExplanations(assumptionsOf[level], { since, at, overBy, of: nodes }),
    ];
  }

  /** The settings that cannot work together. A part that needs a leader also depends on those of the election. */
  conflictsAt(level: CalmLevel): readonly BrokenAssumption[] {
    return this.#faults.conflicts
      .filter(({ part }) => part === this.#needs.part || (level === 'led' && part === 'election'))
      .map(({ assumption, sentence }) => ({
        assumption,
        of: [],
        from: 0 as TrueTime,
        until: forever,
        description: sentence,
        proof: [],
      }));
  }

  /** A fault that ended before this time has been followed by enough calm for the algorithms to recover from it. */
  recoveredSince(at: TrueTime): TrueTime {
    const since = (at - this.#needs.aftermath) as TrueTime;
    return this.findDisturbance('trusted', { since, at }) === undefined ? since : this.#recoveredAt;
  }

  /** The latest start or stop of a member, until a failure detector last noticed one. */
  #findMembershipChange(): BrokenAssumption | undefined {
    const cluster = this.#cluster;
    const { start, stop } = [...cluster.state.processes].findLast(([id]) => cluster.members.has(id))?.[1] ?? {};
    const event = stop ?? (start && !this.#faults.isBeginning(start) ? start : undefined);
    if (event === undefined) return undefined;
    return {
      assumption: 'stable-membership',
      of: [event.node],
      from: event.trueUs,
      until: Math.max(event.trueUs, this.#noticedAt) as TrueTime,
      description: clause`${cluster.name(event.node)} ${stop?.how ?? 'started'}`,
      proof: [event],
    };
  }

  /** The wait begins again with each peer that a member hears. A peer with a leader shows that the cluster runs. */
  #extendWait(node: NodeId, peer: NodeId, at: TrueTime): void {
    const wait = this.#waiting.get(node);
    const { waits, maxDelay } = this.#faults;
    if (wait === undefined || waits === undefined) return;
    wait.isReturn ||= (this.#cluster.follows.get(peer)?.trueUs ?? forever) + maxDelay < wait.startedAt;
    wait.until = later(at, wait.isReturn ? waits.atReturn : waits.atStart);
  }

  #waitEndOf(node: NodeId): number {
    const stoppedAt = this.#cluster.state.processes.get(node)?.stop?.trueUs ?? forever;
    return Math.min(stoppedAt, this.#waiting.get(node)?.until ?? 0);
  }

  #endWait(node: NodeId, at: TrueTime): void {
    this.#lastWaitEnd = Math.max(this.#lastWaitEnd, Math.min(at, this.#waitEndOf(node))) as TrueTime;
    this.#waiting.delete(node);
  }

  #noteNoticed(at: TrueTime): void {
    this.#noticedAt = at;
  }

  /** A detector that takes longer than it may is no reason. */
  #findUnnoticedChange(since: TrueTime): BrokenAssumption | undefined {
    const change = this.#findMembershipChange();
    if (change === undefined) return undefined;
    const until = Math.max(change.until, this.waitsEnd) as TrueTime;
    const isWithin = (wait: Duration): boolean => later(later(until, wait), this.#needs.aftermath) >= since;
    const { detectionTime, waits } = this.#faults;
    return isWithin(none) ||
      (isWithin(sum(detectionTime, waits?.toConnect ?? none)) && !this.#hasEveryDetectorNoticed())
      ? change
      : undefined;
  }

  #hasEveryDetectorNoticed(): boolean {
    const cluster = this.#cluster;
    const hasNoticed = (node: NodeId, peer: NodeId): boolean =>
      cluster.detectorStateOf(node).get(peer) === (cluster.up.has(peer) ? 'trusted' : 'suspected');
    return cluster.live.every((node) => cluster.ids.every((peer) => peer === node || hasNoticed(node, peer)));
  }

  #findMissingLeader(at: TrueTime): BrokenAssumption | undefined {
    const cluster = this.#cluster;
    const { live, down, leaders } = cluster;
    const [leader] = leaders;
    const dissenter = live.find((id) => cluster.follows.get(id)?.leader !== leader);
    if (leader !== undefined && dissenter === undefined) return undefined;
    const state =
      leader === undefined || dissenter === undefined
        ? 'there is no leader'
        : clause`${cluster.name(dissenter)} does not follow ${cluster.name(leader)}`;
    const description =
      down.length === 0
        ? state
        : clause`${cluster.formatNames(down)} ${down.length === 1 ? 'is' : 'are'} down, and ${state}`;
    return { assumption: 'one-coordinator', of: [], from: at, until: forever, description, proof: [] };
  }
}
