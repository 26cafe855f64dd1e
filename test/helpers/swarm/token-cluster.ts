/**
 * Fault injection for token algorithms: short and long crashes, pauses long enough to cause suspicion, partitions with
 * a leader on each side, and lost token transfers. The failure detector and the election are idealised: every running
 * node suspects a node that has been silent for a while, and the highest reachable node leads.
 */
import type { MutexConfig } from '../../../shared/algorithms/locks/config.ts';
import { incarnation, nodeId, type Term } from '../../../shared/core/protocol.ts';
import { between, type Random, stream } from '../../../shared/core/random.ts';
import { LockCluster, lan, light } from '../sim/lock-cluster.ts';
import { TokenChecker } from './token-checker.ts';

const detectionMs = 800;
const electionMs = 100;

export interface TokenFaults {
  readonly crashes?: number;
  readonly pauses?: number;
  readonly splits?: number;
  /** The fraction of lock messages that are lost. */
  readonly loss?: number;
}

export class TokenCluster {
  readonly locks: LockCluster;
  readonly watch = new TokenChecker();
  readonly #size: number;
  readonly #random: Random;
  /** The side of the partition that each node is on. */
  readonly #side = new Map<number, number>();
  readonly #silent = new Set<number>();
  /** The nodes that each node suspects. */
  readonly #suspects = new Map<number, Set<number>>();
  #terms = 0;

  constructor(config: Partial<MutexConfig>, size: number, seed: number, loss = 0) {
    this.#size = size;
    this.#random = stream(seed, 'token chaos');
    this.locks = new LockCluster({
      config: { workload: light(60, 20), ...config },
      size,
      seed,
      fifo: false,
      delay: (from, to, message, draw) => {
        return this.#isSeparated(from, to) || draw() < loss ? undefined : lan(from, to, message, draw);
      },
      canReach: (by, of) => !this.#isSeparated(by, of),
      mutate: this.watch.watch,
    });
    this.elect();
  }

  get ids(): readonly number[] {
    return Array.from({ length: this.#size }, (_, i) => i + 1);
  }
  get #randomNode(): number {
    return 1 + Math.floor(this.#random() * this.#size);
  }
  #isSeparated(a: number, b: number): boolean {
    return (this.#side.get(a) ?? 0) !== (this.#side.get(b) ?? 0);
  }
  #canReach(by: number, of: number): boolean {
    return !this.#silent.has(of) && !this.#isSeparated(by, of);
  }

  /** On each side, makes the highest running node leader. */
  elect(): void {
    for (const side of new Set(this.ids.map((id) => this.#side.get(id) ?? 0))) {
      const here = this.ids.filter((id) => (this.#side.get(id) ?? 0) === side);
      const leader = here.findLast((id) => !this.#silent.has(id));
      if (leader === undefined) continue;
      this.#terms += 1;
      const term: Term = {
        number: this.#terms,
        node: nodeId(leader),
        incarnation: incarnation(this.locks.site(leader).start),
      };
      for (const id of here) {
        if (!this.#silent.has(id))
          this.locks.at(this.locks.now + between(this.#random, 0, 30), () => this.#follow(id, leader, term));
      }
    }
  }

  #follow(id: number, leader: number, term: Term): void {
    const known = this.watch.states.get(nodeId(id))?.contender.leader?.term.number ?? 0;
    if (known < term.number && this.#canReach(id, leader))
      this.locks.signal(id, { kind: 'leader', leader: nodeId(leader), term });
  }

  /** Delivers the failure detectors' suspicions, some time after a link or a node has changed. */
  #detect(): void {
    this.locks.at(this.locks.now + detectionMs, () => {
      const suspectedLeaders = new Set<number>();
      for (const by of this.ids) {
        for (const of of this.ids) {
          if (by === of || this.#silent.has(by) || this.#canReach(by, of) || this.#suspects.get(by)?.has(of)) continue;
          this.#suspects.set(by, (this.#suspects.get(by) ?? new Set()).add(of));
          this.locks.signal(by, { kind: 'suspected', peer: nodeId(of) });
          if (this.watch.states.get(nodeId(by))?.contender.leader?.id === of) suspectedLeaders.add(of);
        }
      }
      if (suspectedLeaders.size > 0) this.locks.at(this.locks.now + electionMs, () => this.elect());
    });
  }

  /** Makes every node trust all the nodes that it can reach. This has no effect for a node that was never suspected. */
  #trust(): void {
    for (const by of this.ids) {
      for (const of of this.ids) {
        if (by === of || !this.#canReach(by, of) || this.#silent.has(by)) continue;
        this.#suspects.get(by)?.delete(of);
        this.locks.signal(by, {
          kind: 'trusted',
          peer: nodeId(of),
          incarnation: incarnation(this.locks.site(of).start),
        });
      }
    }
    this.locks.at(this.locks.now + electionMs, () => this.elect());
  }

  crash(id: number, durationMs: number): void {
    if (this.#silent.has(id)) return;
    this.#silent.add(id);
    this.locks.crash(id);
    this.watch.forget(nodeId(id));
    this.#suspects.delete(id);
    this.#detect();
    this.locks.at(this.locks.now + durationMs, () => {
      this.#silent.delete(id);
      for (const by of this.ids) if (this.#canReach(by, id)) this.#suspects.get(by)?.delete(id);
      this.locks.start(id);
      this.#detect();
      this.locks.at(this.locks.now + electionMs, () => this.elect());
    });
  }

  pause(id: number, durationMs: number): void {
    if (this.#silent.has(id)) return;
    this.#silent.add(id);
    this.locks.pause(id);
    this.#detect();
    this.locks.at(this.locks.now + durationMs, () => {
      this.#silent.delete(id);
      this.locks.resume(id);
      this.#trust();
    });
  }

  split(durationMs: number): void {
    if (this.#side.size > 0) return;
    for (const id of this.ids) this.#side.set(id, this.#random() < 0.5 ? 0 : 1);
    this.#detect();
    this.locks.at(this.locks.now + durationMs, () => {
      this.#side.clear();
      this.#trust();
    });
  }

  /** Schedules the faults at random times in the first `during` milliseconds. */
  injectFaults({ crashes = 0, pauses = 0, splits = 0 }: TokenFaults, during = 12_000): this {
    const atRandomTime = (run: () => void): void => this.locks.at(between(this.#random, 100, during), run);
    for (let i = 0; i < crashes; i++) atRandomTime(() => this.crash(this.#randomNode, between(this.#random, 1, 2_500)));
    for (let i = 0; i < pauses; i++) atRandomTime(() => this.pause(this.#randomNode, between(this.#random, 10, 3_000)));
    for (let i = 0; i < splits; i++) atRandomTime(() => this.split(between(this.#random, 1_000, 3_000)));
    return this;
  }
}
