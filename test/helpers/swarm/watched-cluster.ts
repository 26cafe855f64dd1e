/**
 * The default cluster and its console in virtual time. The nodes' algorithms run in the simulator. The code between
 * their events and the verdicts is the real one: each node's history and watchers, the handshake, and the console's
 * collector, monitor and checkers.
 */

import assert from 'node:assert';
import { fingerprint } from '../../../services/common/cluster.ts';
import type { HostClock } from '../../../services/common/host-clock.ts';
import { createAcceptor, runHandshake, SeenNonces } from '../../../services/common/net/handshake.ts';
import { startCollector } from '../../../services/console/collector.ts';
import { History } from '../../../services/node/control/history.ts';
import { Watchers } from '../../../services/node/control/watchers.ts';
import { generationOf, setupOf } from '../../../services/node/metrics/state-response.ts';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import type { ClockFault } from '../../../shared/algorithms/clocks/oscillator.ts';
import { RunChecker } from '../../../shared/checkers/run-checker.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { stream } from '../../../shared/core/random.ts';
import { release } from '../../../shared/core/release.ts';
import { type Duration, later, microseconds, type TrueTime } from '../../../shared/core/time.ts';
import { scenarioConfigOf } from '../../../shared/histories/file/run-record.ts';
import { recordCommand } from '../../../shared/monitor/commands/given.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import type { LinkFault } from '../../../shared/runtime/faults/types.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { node as protocolOf } from '../../../shared/runtime/node/node.ts';
import {
  baseLinkRulesOf,
  type ClusterRequest,
  checkedClusterOf,
  configOf,
  type Scenario,
  type ScenarioNode,
} from '../../../shared/scenarios/scenario.ts';
import { deliverRequest, injectFault } from '../../../shared/simulation/simulator/inject.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';
import { inVirtualTime, Program, VirtualSocket } from './virtual-network.ts';

const key = Buffer.alloc(32, 1);
const pingMs = 500;
const wallUs = Date.UTC(2026, 0) * 1_000;
const host: HostClock = { source: 'counter', estimatedUs: 0, maximumUs: 0 };

const durationOf = (seconds: number): Duration => microseconds(Math.round(seconds * 1e6));

type ClusterNode = Pick<ScenarioNode, 'id' | 'name' | 'role'> & { readonly host: string; readonly port: number };
type Partition = Extract<LinkFault<NodeId>, { verb: 'partition' }>;
type KeptRuns = NonNullable<ConstructorParameters<typeof Monitor>[5]>['runs'];

/** A node's container. It has the optional parts from its first start on. */
interface Box {
  readonly node: ClusterNode;
  heldUntil: number;
  hiddenUntil: number;
  program?: Program;
  history?: History;
  watchers?: Watchers;
  incarnation?: number;
  accept?: (socket: VirtualSocket) => void;
}

export class WatchedCluster {
  readonly random: () => number;
  readonly scenario: Scenario;
  readonly checked: ReturnType<typeof checkedClusterOf>;
  readonly nodes: readonly ClusterNode[];
  readonly boxes: ReadonlyMap<number, Box>;
  readonly sim: Simulator;
  partition: Partition | undefined;
  /** Checks the true history. */
  readonly oracle: RunChecker;
  /** The present console's monitor and program. */
  monitor: Monitor | undefined;
  console: Program | undefined;
  /** Called after each tick of the console. */
  onTick = (): void => undefined;
  /** The true events of each incarnation, by `node/incarnation`. */
  truth = new Map<string, HistoryEvent[]>();
  warnings: string[] = [];
  /** The characters of past events that a node still has for a console that connects. */
  retained = Number.POSITIVE_INFINITY;

  /** Whether a paused node learns of a link fault only when it resumes, as a real one does. Otherwise that event comes late. */
  defersLinkFaults = false;

  constructor(seed: number, changes: Partial<Scenario> = {}) {
    this.random = stream(seed, 'console');
    this.scenario = { ...homeScenario, ...changes };
    this.checked = checkedClusterOf({ scenario: this.scenario, from: 0 as TrueTime, jitter: microseconds(1) });
    this.oracle = new RunChecker(this.checked);
    this.nodes = this.scenario.nodes.map(({ id, name, role }) => ({ id, name, role, host: name, port: 4100 }));
    this.boxes = new Map(this.nodes.map((node) => [node.id, { node, heldUntil: 0, hiddenUntil: 0 }]));
    this.sim = new Simulator({
      seed,
      rules: baseLinkRulesOf(this.scenario),
      delayedBySender: true,
      processes: this.scenario.nodes.map((node) => ({
        ...node,
        down: true,
        protocol: protocolOf(configOf(this.scenario, node.role)),
      })),
      observe: (event) => this.#record(event),
    });
  }

  run(seconds: number): this {
    inVirtualTime(this.sim, () => this.sim.run(durationOf(seconds)));
    return this;
  }

  /** Does something `seconds` from now. */
  after(seconds: number, action: () => void): void {
    this.sim.at(later(this.sim.now(), durationOf(seconds)), action);
  }

  #box(id: number): Box {
    return this.boxes.get(id) ?? assert.fail(`there is no node ${id}`);
  }

  #started(id: number): Required<Pick<Box, 'program' | 'history'>> {
    const { program, history } = this.#box(id);
    assert(program !== undefined && history !== undefined, `node ${id} has not started`);
    return { program, history };
  }

  #record(original: HistoryEvent): void {
    const { history, program } = this.#started(original.node);
    const event = { ...original, seq: history.last + 1 };
    const events = this.truth.get(`${event.node}/${event.incarnation}`) ?? [];
    this.truth.set(`${event.node}/${event.incarnation}`, events);
    events.push(event);
    this.oracle.observe(event);
    if (event.kind === 'node.stopped' && event.how === 'crashed') return;
    // A paused process records an event only when it runs again, but the simulator knows of it at once.
    const { isPaused } = program;
    program.isPaused = false;
    program.run(() => history.record(event));
    program.isPaused = isPaused;
  }

  start(id: NodeId): void {
    const [box, process] = [this.#box(id), this.sim.process(id)];
    if (process.up) return;
    box.program?.kill();
    const [program, history] = [new Program(this.sim), new History()];
    const before = history.before.bind(history);
    history.before = (characters) => before(Math.min(characters, this.retained));
    Object.assign(box, { program, history });
    process.start();
    const nodeHost = process.host ?? assert.fail(`node ${id} did not start`);
    const recordLinkFault = nodeHost.recordLinkFault.bind(nodeHost);
    if (this.defersLinkFaults) nodeHost.recordLinkFault = (...args) => program.run(() => recordLinkFault(...args));
    // The console sends the active link faults to a node that starts.
    if (this.partition !== undefined) nodeHost.recordLinkFault(this.partition);
    const { name, role } = box.node;
    const processUs = Math.max(0, this.sim.now() - 1);
    const snapshot = () => ({ state: process.state ?? assert.fail(`node ${id} is down`) });
    const watchers = new Watchers({
      hello: () => ({
        version: 'test',
        bootId: 'boot',
        name,
        role,
        incarnation: process.incarnation,
        processUs,
        ...setupOf(snapshot()),
        ...generationOf(snapshot()),
      }),
      history,
      recordedUpTo: () => nodeHost.segment().trueUs,
      host: () => host,
      mode: () => (process.state?.role === 'member' ? process.state.setup.mode : undefined),
      counts: () => new Map(),
      pingMs,
      handleCommand: () => assert.fail('this console sends no commands'),
    });
    program.tick(0, () => watchers.tick());
    Object.assign(box, {
      watchers,
      incarnation: process.incarnation,
      accept: (socket: VirtualSocket) => watchers.add(socket.asWebSocket()),
    });
  }

  kill(id: NodeId): void {
    this.sim.process(id).crash();
    this.#box(id).program?.kill();
  }

  /** The web UI's kill: the container starts again at once, and tells the console that its node is down. */
  killByCommand(id: NodeId): void {
    const box = this.#box(id);
    this.kill(id);
    this.after(0.2 + 0.6 * this.random(), () => {
      if (box.program?.isAlive) return;
      const accept = (socket: VirtualSocket) => socket.send(JSON.stringify({ type: 'down', forUs: 6e8 }));
      Object.assign(box, { program: new Program(this.sim), incarnation: 0, accept });
    });
  }

  stop(id: NodeId): void {
    if (!this.sim.process(id).up) return;
    const { program } = this.#started(id);
    const { watchers } = this.#box(id);
    this.resume(id);
    this.sim.process(id).stop();
    program.run(() => watchers?.close());
    program.kill();
  }

  pause(id: NodeId): void {
    if (!this.sim.process(id).up) return;
    this.sim.process(id).pause();
    this.#started(id).program.isPaused = true;
  }

  resume(id: NodeId): void {
    if (!this.sim.process(id).paused) return;
    this.sim.process(id).resume();
    this.#started(id).program.resume();
  }

  split(sides: Partition['sides']): void {
    this.heal();
    this.partition = { verb: 'partition', sides };
    this.sim.applyLinkFault(this.partition);
  }

  heal() {
    if (this.partition !== undefined) this.sim.applyLinkFault({ verb: 'heal' });
    this.partition = undefined;
  }

  step(id: NodeId, by: Duration): void {
    this.injectClockFault(id, { fault: 'step', by });
  }

  injectClockFault(id: NodeId, fault: ClockFault): void {
    const { up, paused } = this.sim.process(id);
    if (up && !paused) injectFault(this.sim, { verb: 'clock', node: id, fault });
  }

  request(clusterRequest: ClusterRequest): void {
    deliverRequest(this.sim, clusterRequest, undefined);
  }

  /** Records a kill that the console has ordered, and whose end it never sees. */
  recordUnfinishedKill(id: NodeId): void {
    const command = { verb: 'kill', args: [`${id}`], nodes: [id], number: 1 };
    recordCommand(this.monitor ?? assert.fail('no console runs'), command, this.sim.now());
  }

  /** Closes the console's connection to a node. */
  disconnect(id: NodeId): void {
    for (const socket of this.#box(id).program?.sockets ?? []) socket.terminate();
  }

  /** Holds back all traffic between the console and a node. */
  hold(id: NodeId, seconds: number): void {
    this.#box(id).heldUntil = later(this.sim.now(), durationOf(seconds));
  }

  /** The name server denies that a node exists, although it may run. */
  hide(id: NodeId, seconds: number): void {
    this.disconnect(id);
    this.#box(id).hiddenUntil = later(this.sim.now(), durationOf(seconds));
  }

  startConsole(runs?: KeptRuns): void {
    this.console?.kill();
    const { clocks, election, mutex, faults } = this.checked;
    const origin = { release, config: scenarioConfigOf(this.scenario) };
    const monitor = new Monitor(this.nodes, 'docker', clocks, election, mutex ?? undefined, { faults, origin, runs });
    const program = new Program(this.sim);
    const nowUs = () => this.sim.now();
    let decode: ((lateUs: number) => void) | undefined;
    program.run(() =>
      startCollector(this.nodes, key, monitor, {
        nowUs,
        bootId: 'boot',
        usesHostClocks: false,
        wallUs: () => wallUs,
        random: this.random,
        pingMs,
        namesAreCurrent: this.random() < 0.8,
        ticker: { onTick: (listener) => (decode = listener) },
        dialler: { dial: ({ id }) => this.#dial(program, this.#box(id)).asWebSocket(), close: () => undefined },
        warn: (_, message) => message.includes('handshake') || this.warnings.push(message),
      }),
    );
    let lastUs = nowUs();
    program.tick(15_000, () => {
      decode?.(0);
      if (nowUs() - lastUs > 1e6) monitor.handleStall(nowUs() - lastUs);
      lastUs = nowUs();
      monitor.tick(lastUs);
      this.onTick();
    });
    Object.assign(this, { monitor, console: program });
  }

  #dial(consoleProgram: Program, box: Box): VirtualSocket {
    const { sim, random } = this;
    const socket = new VirtualSocket(consoleProgram);
    const arrival = () => Math.max(box.heldUntil, sim.now()) + Math.round(100 + 2_000 * random());
    const fail = (code: string | undefined) => {
      if (socket.readyState !== 0) return;
      socket.emit('error', Object.assign(new Error('cannot connect'), { code }));
      socket.terminate();
    };
    consoleProgram.after(6_000 * pingMs, () => fail(undefined));
    sim.at(arrival() as TrueTime, () => {
      const { program, node, incarnation = 0, accept } = box;
      if (sim.now() < box.hiddenUntil || !program?.isAlive) {
        const isSlow = random() < 0.3;
        consoleProgram.after(isSlow ? 1e6 : 500, () => fail(isSlow ? 'EAI_AGAIN' : 'ENOTFOUND'));
        return;
      }
      program.run(() => {
        if (socket.readyState !== 0) return;
        const other = new VirtualSocket(program);
        VirtualSocket.join(socket, other, arrival);
        const identity = { key, cluster: fingerprint(this.nodes), id: node.id, incarnation };
        runHandshake(
          other.asWebSocket(),
          createAcceptor(identity, () => true, new SeenNonces()),
          (outcome) => outcome.ok && accept?.(other),
        );
        consoleProgram.run(() => socket.emit('open'));
      });
    });
    return socket;
  }
}
