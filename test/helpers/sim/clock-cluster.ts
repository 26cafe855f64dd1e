/**
 * A simulated cluster with a clock checker. The checker observes every event, and also checks every error bound at
 * regular intervals, so that it misses no violation between two clock segments or at the end of a run.
 */

import { defaults as berkeleyDefaults } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristianDefaults } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { defaults as marzulloDefaults } from '../../../shared/algorithms/clocks/marzullo/marzullo.ts';
import { ClockChecker } from '../../../shared/checkers/clock/clock.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { type NodeId, nodeId, type Protocol } from '../../../shared/core/protocol.ts';
import { type Duration, later, milliseconds, none, type Ppm, ppm, type TrueTime } from '../../../shared/core/time.ts';
import { type Delay, uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../shared/runtime/faults/link-rules.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import {
  type ClockAlgorithmName,
  type Node,
  type NodeConfig,
  node,
  type Role,
} from '../../../shared/runtime/node/node.ts';
import type { ClockAt } from '../../../shared/runtime/oracle.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';

export interface Clock {
  readonly offset?: Duration;
  readonly drift?: Ppm;
}

export interface Setup {
  readonly seed?: number;
  readonly rule: ClockAlgorithmName;
  /** Members 1, 2, ... and devices 101, 102, ...; the last member leads. */
  readonly members: readonly Clock[];
  readonly devices?: readonly Clock[];
  readonly berkeley?: Partial<NodeConfig['berkeley']>;
  readonly cristian?: Partial<NodeConfig['cristian']>;
  /** The servers that devices read: only the leader, or every member. */
  readonly servers?: 'leader' | 'all';
  readonly rules?: readonly LinkRule[];
  /** Replaces the protocol of a node, for example by one with a bug. */
  readonly mutate?: (protocol: Protocol<Node>, id: NodeId) => Protocol<Node>;
  /** Replaces an event before the checker sees it. */
  readonly report?: (event: HistoryEvent) => HistoryEvent;
  readonly rho?: Ppm;
}

export const lan: Delay = uniformDelay(milliseconds(5), milliseconds(25));
export const delayed = (delay: Delay): readonly LinkRule[] => [{ does: 'delay', delay }];

export class ClockCluster {
  readonly sim: Simulator;
  readonly history: HistoryEvent[] = [];
  readonly ids: readonly NodeId[];
  readonly members: readonly NodeId[];
  readonly #checker: ClockChecker;

  constructor(setup: Setup) {
    const rho = setup.rho ?? ppm(200);
    this.#checker = new ClockChecker({
      rho,
      average: setup.berkeley?.average ?? berkeleyDefaults.average,
      gamma: setup.berkeley?.gamma ?? berkeleyDefaults.gamma,
    });
    this.members = setup.members.map((_, i) => nodeId(i + 1));
    const process = (id: NodeId, role: Role, { offset = none, drift = ppm(0) }: Clock) => {
      const protocol = node({
        role,
        clock: setup.rule,
        cristian: { ...cristianDefaults, rho, ...setup.cristian },
        berkeley: { ...berkeleyDefaults, rho, ...setup.berkeley },
        marzullo: { ...marzulloDefaults, rho },
        servers: setup.servers ?? 'leader',
      });
      return { id, name: `${role}-${id}`, role, offset, drift, protocol: setup.mutate?.(protocol, id) ?? protocol };
    };
    const processes = [
      ...setup.members.map((clock, i) => process(nodeId(i + 1), 'member', clock)),
      ...(setup.devices ?? []).map((clock, i) => process(nodeId(i + 101), 'device', clock)),
    ];
    this.ids = processes.map((p) => p.id);
    const report = setup.report ?? ((event) => event);
    this.sim = new Simulator({
      seed: setup.seed ?? 1,
      processes,
      rules: setup.rules ?? delayed(lan),
      vectors: true,
      observe: (event) => {
        this.history.push(event);
        this.#checker.observe(report(event));
      },
    });
  }

  get leader(): NodeId {
    return this.members.at(-1) as NodeId;
  }

  /** Runs for `span`, and checks all error bounds at intervals of `every`. */
  run(span: Duration, every: Duration = milliseconds(100)): this {
    for (let remaining = span; remaining > 0; remaining = (remaining - every) as Duration) {
      this.sim.run(Math.min(every, remaining) as Duration);
      this.#checker.bound.check(this.sim.now());
    }
    return this;
  }

  at(after: Duration, run: () => void): this {
    this.sim.at(later(0 as TrueTime, after), run);
    return this;
  }

  clock(id: NodeId): ClockAt {
    const clock = this.#checker.bound.at(id, this.sim.now());
    if (clock === undefined) throw new Error(`node ${id} is down`);
    return clock;
  }

  verdicts(): readonly Verdict[] {
    return this.#checker.verdicts();
  }

  /** The verdict on one invariant. */
  verdictOn(rule: string): Verdict['verdict'] | undefined {
    return this.verdicts().find((v) => v.rule === rule)?.verdict;
  }

  /** All verdicts other than `holds`. */
  failed(): readonly Verdict[] {
    return this.verdicts().filter((v) => v.verdict !== 'holds');
  }

  events<K extends HistoryEvent['kind']>(kind: K, of?: NodeId): readonly Extract<HistoryEvent, { kind: K }>[] {
    return this.history.filter(
      (e): e is Extract<HistoryEvent, { kind: K }> => e.kind === kind && (of === undefined || e.node === of),
    );
  }
}
