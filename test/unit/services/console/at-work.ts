/** A simulated cluster whose nodes tell the control room what they do, as real ones would. */
import { expect } from 'vitest';
import { Monitor } from '../../../../services/console/monitor/monitor.ts';
import type { ConsoleEvent } from '../../../../services/console/protocol/live-frames.ts';
import { defaults as berkeley } from '../../../../shared/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../shared/clocks/cristian/cristian.ts';
import { electionDefaults } from '../../../../shared/elections/config.ts';
import { uniformDelay } from '../../../../shared/faults/delay.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import { type MutexAlgorithm, mutexDefaults } from '../../../../shared/locks/config.ts';
import { node } from '../../../../shared/node.ts';
import { type Incarnation, type NodeId, nodeId } from '../../../../shared/protocol.ts';
import { Simulator } from '../../../../shared/sim/simulator.ts';
import { microseconds, milliseconds, ppm } from '../../../../shared/time.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const cast = [
  ...names.map((name, i) => ({ id: nodeId(i + 1), name, role: 'member' as const })),
  { id: nodeId(103), name: 'ledger', role: 'ledger' as const },
];
const delay = uniformDelay(milliseconds(2), milliseconds(8));
/** As in the control room itself. */
const drowsyUs = 1_000_000;

export class Watched {
  readonly room: Monitor;
  /** Of what anybody was found guilty while the control room was too busy. */
  readonly accused: string[] = [];
  readonly #sim: Simulator;
  #untold: HistoryEvent[] = [];
  /** Each node numbers what it tells. */
  readonly #told = new Map<number, number>();

  constructor(algorithm: MutexAlgorithm) {
    const workload = { think: milliseconds(150), shortest: milliseconds(5), longest: milliseconds(20) };
    const mutex = { ...mutexDefaults, algorithm, ledger: nodeId(103), workload };
    const protocol = (role: 'member' | 'ledger') => node({ role, election: electionDefaults, clock: 'berkeley', cristian, berkeley, mutex });
    this.room = new Monitor(cast, 'processes', { rho: ppm(200) }, electionDefaults, { ...mutex, fencing: true });
    this.#sim = new Simulator({
      seed: 5,
      rules: [{ does: 'delay', delay }],
      processes: cast.map((one) => ({ ...one, protocol: protocol(one.role), offset: milliseconds(0), drift: ppm(0) })),
      observe: (event) => {
        const seq = (this.#told.get(event.node) ?? 0) + 1;
        this.#told.set(event.node, seq);
        this.#untold.push({ ...event, seq });
      },
    });
  }

  run(s: number): this {
    for (let i = 0; i < 2 * s; i++) {
      this.#sim.run(milliseconds(500));
      this.#tell();
    }
    return this;
  }

  /** Whoever is killed cannot say so: its connection is gone. */
  kill(name: string): this {
    const one = this.room.nodes.find((n) => n.name === name) ?? expect.fail(name);
    this.#sim.process(one.id).crash();
    this.room.handleDisconnect(one);
    return this;
  }

  /** It starts anew a moment after it was killed. */
  restart(name: string): this {
    const one = this.room.nodes.find((n) => n.name === name) ?? expect.fail(name);
    this.#sim.process(one.id).crash();
    this.#sim.process(one.id).start();
    return this;
  }

  /** Another process, which calls itself the same and knows nothing of the cluster, is heard in turn with it for so long. */
  double(name: string, s: number): this {
    const one = this.room.nodes.find((n) => n.name === name) ?? expect.fail(name);
    for (let i = 0; i < 4 * s; i++) {
      this.#sim.run(milliseconds(250));
      const at = this.#sim.now();
      const incarnation = 1_000 as Incarnation;
      const header = { seq: 1, node: one.id, incarnation, trueUs: at, clockUs: at, lamport: 1, vector: {}, hybrid: { l: at, c: 0 } };
      this.room.handleFrame(one, { type: 'hello', bootId: 'b', name, role: one.role, incarnation, trueUs: at }, at);
      this.room.handleFrame(one, { type: 'events', events: [{ ...header, kind: 'node.started', name, role: one.role }] }, at);
      this.room.handleFrame(one, { type: 'upto', trueUs: at, messages: {}, awaits: [] }, at);
      this.room.tick(at);
      this.#tell();
    }
    return this;
  }

  /** The raw clock of a node jumps. */
  step(name: string, ms: number): this {
    const one = this.room.nodes.find((n) => n.name === name) ?? expect.fail(name);
    this.#sim.process(one.id).applyClockFault({ fault: 'step', by: milliseconds(ms) });
    return this;
  }

  bugs(): readonly string[] {
    return this.room.snapshot.state.verdicts.flatMap(({ rule, verdict, detail }) => (verdict === 'bug' ? [`${rule}: ${detail}`] : []));
  }

  switch(mutex: MutexAlgorithm): this {
    this.#sim.process(nodeId(5)).deliver({ kind: 'command', command: { kind: 'node.switch', mutex } });
    return this;
  }

  verdict(rule: string) {
    return this.room.snapshot.state.verdicts.find((v) => v.rule === rule);
  }

  /** The control room stands still while the cluster runs on; then it hears of that from one node after the other, in this order. */
  sleep(s: number, order = names): this {
    this.#sim.run(milliseconds(1_000 * s));
    this.room.handleStall(1e6 * s);
    this.room.tick(this.#sim.now());
    for (const name of [...order, 'ledger']) {
      this.#sim.run(milliseconds(50));
      this.#tell(new Set([name]));
    }
    return this;
  }

  /**
   * For so long the machine is too busy for the control room: it stands still now and then, its connections are closed and opened again, and
   * what a node tells comes late. The cluster itself is well.
   */
  busy(s: number, draw: () => number): this {
    const until = this.#sim.now() + 1e6 * s;
    const deaf = new Map<NodeId, number>();
    while (this.#sim.now() < until) {
      const gap = draw() < 0.1 ? 8e6 * draw() : 1e5;
      this.#sim.run(microseconds(Math.round(gap)));
      const now = this.#sim.now();
      if (gap > drowsyUs) this.room.handleStall(gap);
      for (const one of this.room.nodes) {
        if (draw() < 0.02) {
          if (draw() < 0.7) this.room.handleDisconnect(one, draw() < 0.2);
          deaf.set(one.id, now + 8e6 * draw());
        }
        if ((deaf.get(one.id) ?? 0) <= now) this.#hear(one, now - (draw() < 0.1 ? 2e6 * draw() : 1e3));
      }
      this.room.tick(now);
      this.accused.push(...this.bugs());
    }
    return this;
  }

  #hear(one: Monitor['nodes'][number], upto: number): void {
    const now = this.#sim.now();
    const { incarnation } = this.#sim.process(one.id);
    const events = this.#untold.filter((event) => event.node === one.id && event.trueUs <= upto);
    this.#untold = this.#untold.filter((event) => event.node !== one.id || event.trueUs > upto);
    if (!one.connected) this.room.handleFrame(one, { type: 'hello', bootId: 'b', name: one.name, role: one.role, incarnation, trueUs: now }, now);
    this.room.handleFrame(one, { type: 'events', events: events as unknown as readonly ConsoleEvent[] }, now);
    if (upto >= (one.watermark ?? 0)) this.room.handleFrame(one, { type: 'upto', trueUs: upto, messages: {}, awaits: [] }, now);
  }

  #tell(only?: ReadonlySet<string>): void {
    const now = this.#sim.now();
    for (const one of this.room.nodes.filter(({ name }) => only === undefined || only.has(name))) {
      const { up, incarnation } = this.#sim.process(one.id);
      const events = this.#untold.filter((event) => event.node === one.id && event.kind !== 'node.stopped');
      if ((one.incarnation !== incarnation || !one.connected) && up)
        this.room.handleFrame(one, { type: 'hello', bootId: 'b', name: one.name, role: one.role, incarnation, trueUs: 0 }, now);
      this.room.handleFrame(one, { type: 'events', events: events as unknown as readonly ConsoleEvent[] }, now);
      if (up) this.room.handleFrame(one, { type: 'upto', trueUs: now, messages: {}, awaits: [] }, now);
    }
    this.#untold = this.#untold.filter((event) => only !== undefined && !this.room.nodes.some((n) => n.id === event.node && only.has(n.name)));
    this.room.tick(now);
  }
}
