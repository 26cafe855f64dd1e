/** A simulated cluster whose nodes report their events to a monitor, as real nodes do. */
import { expect } from 'vitest';
import { defaults as berkeley } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { type MutexAlgorithm, mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { type Incarnation, nodeId } from '../../../shared/core/protocol.ts';
import { milliseconds, ppm } from '../../../shared/core/time.ts';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { node } from '../../../shared/runtime/node/node.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';
import { isUnexplainedViolation } from '../verdicts.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const nodes = [
  ...names.map((name, i) => ({ id: nodeId(i + 1), name, role: 'member' as const })),
  { id: nodeId(103), name: 'ledger', role: 'ledger' as const },
];
const delay = uniformDelay(milliseconds(2), milliseconds(8));

export class MonitoredCluster {
  readonly monitor: Monitor;
  readonly #sim: Simulator;
  #unreported: HistoryEvent[] = [];
  /** The last sequence number of each node. */
  readonly #lastSeq = new Map<number, number>();

  constructor(algorithm: MutexAlgorithm) {
    const workload = { think: milliseconds(150), shortest: milliseconds(5), longest: milliseconds(20) };
    const mutex = { ...mutexDefaults, algorithm, ledger: nodeId(103), workload };
    const protocol = (role: 'member' | 'ledger') =>
      node({ role, election: electionDefaults, clock: 'berkeley', cristian, berkeley, mutex });
    this.monitor = new Monitor(nodes, 'processes', { rho: ppm(200) }, electionDefaults, { ...mutex, fencing: true });
    this.#sim = new Simulator({
      seed: 5,
      rules: [{ does: 'delay', delay }],
      processes: nodes.map((record) => ({
        ...record,
        protocol: protocol(record.role),
        offset: milliseconds(0),
        drift: ppm(0),
      })),
      observe: (event) => {
        const seq = event.kind === 'node.started' ? 1 : (this.#lastSeq.get(event.node) ?? 0) + 1;
        this.#lastSeq.set(event.node, seq);
        this.#unreported.push({ ...event, seq });
      },
    });
  }

  run(s: number): this {
    for (let i = 0; i < 2 * s; i++) {
      this.#sim.run(milliseconds(500));
      this.#report();
    }
    return this;
  }

  /** A killed node reports nothing; the monitor only sees its connection close. */
  kill(name: string): this {
    const record = this.monitor.nodes.find((n) => n.name === name) ?? expect.fail(name);
    this.#sim.process(record.id).crash();
    this.monitor.handleDisconnect(record);
    return this;
  }

  /** Kills the node and starts it again at once. */
  restart(name: string): this {
    const record = this.monitor.nodes.find((n) => n.name === name) ?? expect.fail(name);
    this.#sim.process(record.id).crash();
    this.#sim.process(record.id).start();
    return this;
  }

  /**
   * For `s` seconds, a second process with the same name and no knowledge of the cluster alternates with the real node.
   */
  duplicate(name: string, s: number): this {
    const record = this.monitor.nodes.find((n) => n.name === name) ?? expect.fail(name);
    for (let i = 0; i < 4 * s; i++) {
      this.#sim.run(milliseconds(250));
      const at = this.#sim.now();
      const incarnation = 1_000 as Incarnation;
      const header = {
        seq: 1,
        node: record.id,
        incarnation,
        trueUs: at,
        clockUs: at,
        lamport: 1,
        vector: {},
        hybrid: { l: at, c: 0 },
      };
      this.monitor.handleFrame(
        record,
        { type: 'hello', bootId: 'b', name, role: record.role, incarnation, trueUs: at },
        at,
      );
      this.monitor.handleFrame(
        record,
        { type: 'events', events: [{ ...header, kind: 'node.started', name, role: record.role }] },
        at,
      );
      this.monitor.handleFrame(record, { type: 'upto', trueUs: at, messages: {} }, at);
      this.monitor.tick(at);
      this.#report();
    }
    return this;
  }

  /** Steps the raw clock of a node. */
  step(name: string, ms: number): this {
    const record = this.monitor.nodes.find((n) => n.name === name) ?? expect.fail(name);
    this.#sim.process(record.id).applyClockFault({ fault: 'step', by: milliseconds(ms) });
    return this;
  }

  bugs(): readonly string[] {
    return this.monitor.snapshot.state.verdicts
      .filter(isUnexplainedViolation)
      .map(({ rule, detail }) => `${rule}: ${detail}`);
  }

  switch(mutex: MutexAlgorithm): this {
    this.#sim.process(nodeId(5)).deliver({ kind: 'command', command: { kind: 'node.switch', mutex } });
    return this;
  }

  verdict(rule: string) {
    return this.monitor.snapshot.state.verdicts.find((v) => v.rule === rule);
  }

  /**
   * Stalls the monitor for `s` seconds while the cluster runs. The nodes then report one after the other, in the given
   * order.
   */
  stall(s: number, order = names): this {
    this.#sim.run(milliseconds(1_000 * s));
    this.monitor.handleStall(1e6 * s);
    this.monitor.tick(this.#sim.now());
    for (const name of [...order, 'ledger']) {
      this.#sim.run(milliseconds(50));
      this.#report(new Set([name]));
    }
    return this;
  }

  #report(only?: ReadonlySet<string>): void {
    const now = this.#sim.now();
    for (const record of this.monitor.nodes.filter(({ name }) => only === undefined || only.has(name))) {
      const { up, incarnation } = this.#sim.process(record.id);
      const events = this.#unreported.filter((event) => event.node === record.id && event.kind !== 'node.stopped');
      if ((record.incarnation !== incarnation || !record.connected) && up)
        this.monitor.handleFrame(
          record,
          { type: 'hello', bootId: 'b', name: record.name, role: record.role, incarnation, trueUs: 0 },
          now,
        );
      this.monitor.handleFrame(record, { type: 'events', events: events as unknown as readonly ConsoleEvent[] }, now);
      if (up) this.monitor.handleFrame(record, { type: 'upto', trueUs: now, messages: {} }, now);
    }
    this.#unreported = this.#unreported.filter(
      (event) => only !== undefined && !this.monitor.nodes.some((n) => n.id === event.node && only.has(n.name)),
    );
    this.monitor.tick(now);
  }
}
