/**
 * Judges the cluster while it runs, with the very checkers that also judge recorded runs, over the events of all nodes in the
 * order of true time (`in-order.ts`).
 *
 * What the control room itself misses are assumptions as any other, which it tells the observers of the checkers: events that
 * were never heard, hosts with clocks of their own, and that it stood still itself.
 */

import type { Breach } from '../../../shared/checkers/breaches.ts';
import { type Assumed, ClockJudge } from '../../../shared/checkers/clock.ts';
import { ElectionJudge } from '../../../shared/checkers/election.ts';
import { type JudgedMutex, MutexJudge } from '../../../shared/checkers/mutex.ts';
import type { Observer } from '../../../shared/checkers/observer.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import type { ElectionConfig } from '../../../shared/elections/config.ts';
import type { HistoryEvent } from '../../../shared/history.ts';
import type { Assumption } from '../../../shared/model/assumptions.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../../shared/time.ts';
import type { ElectionView } from '../protocol/live-frames.ts';
import { InOrder } from './in-order.ts';
import { lastElection } from './last-election.ts';
import { truthOf } from './picture.ts';
import { lineEvent, type Watched } from './watched.ts';

const forever = Number.POSITIVE_INFINITY as TrueTime;
/** After it stood still, the control room waits so long for nodes that have let go of it meanwhile. */
const longestWaitUs = 5_000_000;
const untilGoneUs = 500_000;

export class Judge {
  readonly #clocks: ClockJudge;
  readonly #elections: ElectionJudge;
  readonly #exclusion: MutexJudge;
  readonly #observers: readonly Observer[];
  readonly #order: InOrder;
  /** Who told of its clock at the last picture, and who does not any more: what it claims meanwhile is not judged. */
  #up: ReadonlySet<NodeId> = new Set();
  readonly #silent: Set<NodeId>;
  /** Who says nothing, and is not known to be gone. */
  readonly #still = new Set<NodeId>();
  /** When the control room woke, having stood still, and since when it catches up. */
  #woke: TrueTime | undefined;
  #severalHosts = false;

  constructor(clocks: Assumed, nodes: readonly Watched[], election?: ElectionConfig, mutex?: JudgedMutex, heartbeatFaults?: readonly Breach[]) {
    const members = nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    // Nobody waits for devices that start, so what their clocks did before they were heard is told late.
    this.#silent = new Set(nodes.flatMap(({ id, role }) => (role === 'device' ? [id] : [])));
    this.#clocks = new ClockJudge(clocks);
    this.#elections = new ElectionJudge(election, { equalDelays: false, members }, heartbeatFaults);
    this.#exclusion = new MutexJudge(mutex, election?.detector.every);
    this.#observers = [this.#clocks, this.#elections, this.#exclusion].map(({ observer }) => observer);
    for (const { cluster } of this.#observers) for (const { id, name } of nodes) cluster.call(id, name);
    this.#order = new InOrder(
      (event) => this.#observe(event),
      (what, of, why, from, until) => this.#broke(what, of, why, from, until),
    );
  }

  /** Critical sections that overlapped another. */
  get overlaps(): number {
    return this.#exclusion.overlaps;
  }

  /** Why the collected events cannot prove a bug when they are checked again from a file. */
  get caveats(): readonly string[] {
    const { breaches } = this.#elections.observer;
    return [breaches.ever('complete-history'), breaches.ever('common-time')].flatMap((breach) => breach?.says ?? []);
  }

  happened(event: HistoryEvent): void {
    this.#order.happened(event);
  }

  /** The control room stood still for `gapUs`: what it has not heard yet is no news of the cluster. */
  woke(gapUs: number): void {
    const { at } = this.#order;
    this.#woke = later(at, gapUs as Duration);
    this.#broke('awake-observer', [], `the control room stood still for ${(gapUs / 1e6).toFixed(1)} s`, at, forever);
  }

  /** Judges everything up to `at`, the instant of a picture on which the nodes `up` are up. */
  judge(nodes: readonly Watched[], at: TrueTime, up: ReadonlySet<NodeId>): void {
    this.#compareHosts(nodes, at);
    if (this.#woke !== undefined && !this.#isBack(nodes, at, up)) return;
    for (const id of this.#up)
      if (!up.has(id)) {
        this.#silent.add(id);
        this.#clocks.bound.lost(id);
      }
    const back = nodes.filter(({ id }) => up.has(id) && this.#silent.has(id));
    // A crash ends a section, a pause does not: of a node that is silent and not known to be gone, nobody can say more.
    const living = new Set([...up, ...nodes.flatMap(({ id, gone }) => (gone ? [] : [id]))]);
    this.#compareSilence(nodes, at, up, living);
    for (const node of back) {
      const line = lineEvent(node, at);
      if (line !== undefined) this.#order.insert(line);
    }
    this.#order.moveTo(nodes, at, up, living);
    this.#up = up;
  }

  /** An invariant with nothing to check yet has no verdict. */
  verdicts(): readonly Verdict[] {
    const { at } = this.#order;
    this.#clocks.bound.judge(at);
    return [...this.#clocks.verdicts(at), ...this.#elections.verdicts(at), ...this.#exclusion.verdicts(at)];
  }

  /** The last election that is over; `null` for none yet. */
  lastElection(nodes: readonly Watched[]): ElectionView | null {
    const held = this.#elections.last(this.#order.at);
    return held === undefined ? null : lastElection(held, nodes, held.verdict);
  }

  #observe(event: HistoryEvent): void {
    // The line of a node that was silent is told late, and said once, when it is back.
    if (event.kind === 'clock.line' && this.#silent.has(event.node)) {
      if (event.seq !== 0) return;
      this.#silent.delete(event.node);
    }
    for (const judge of [this.#clocks, this.#elections, this.#exclusion]) judge.observe(event);
  }

  /** A node that was heard before the control room stood still is heard again, or is given up. */
  #isBack(nodes: readonly Watched[], at: TrueTime, up: ReadonlySet<NodeId>): boolean {
    const since = this.#woke ?? at;
    const isHeard = nodes.every(({ id }) => !this.#up.has(id) || up.has(id));
    if (!isHeard && at - since < longestWaitUs) return false;
    for (const { breaches } of this.#observers) breaches.end('awake-observer', [], at);
    this.#woke = undefined;
    return true;
  }

  /** Who lives and says nothing stands still, as far as we know; once it is heard again it tells whether it did. */
  #compareSilence(nodes: readonly Watched[], at: TrueTime, up: ReadonlySet<NodeId>, living: ReadonlySet<NodeId>): void {
    for (const { id, name, role, upto } of nodes) {
      const isSilent = role !== 'device' && upto !== undefined && living.has(id) && !up.has(id);
      // Of one that has crashed we know that it is gone a moment later.
      const isStill = isSilent && (this.#still.has(id) || elapsed(upto, at) > untilGoneUs);
      if (isStill === this.#still.has(id)) continue;
      if (isStill) {
        this.#still.add(id);
        this.#broke('no-long-pause', [id], `${name} says nothing`, upto, forever);
      } else {
        this.#still.delete(id);
        for (const { breaches } of this.#observers) breaches.end('no-long-pause', [id], this.#order.at);
      }
    }
  }

  #compareHosts(nodes: readonly Watched[], at: TrueTime): void {
    for (const { id, bootId, host } of nodes)
      if (bootId !== undefined) this.#clocks.hosts.place(id, { host: bootId, within: (host?.maximumUs ?? Number.POSITIVE_INFINITY) as Duration });
    const several = truthOf(nodes) === 'several-hosts';
    if (several === this.#severalHosts) return;
    this.#severalHosts = several;
    // Clocks are judged as far as the hosts' own allow. What is judged by the order of events on several hosts cannot be told from them.
    for (const observer of this.#observers.filter((one) => one !== this.#clocks.observer)) {
      const why = 'nodes run on several hosts, whose clocks do not tell in which order things happened';
      if (several) observer.broke('common-time', [], why, 0 as TrueTime, forever);
      else observer.breaches.end('common-time', [], at);
    }
  }

  #broke(assumption: Assumption, of: readonly NodeId[], why: string, from: TrueTime, until: TrueTime = from): void {
    for (const observer of this.#observers) observer.broke(assumption, of, why, from, until);
  }
}
