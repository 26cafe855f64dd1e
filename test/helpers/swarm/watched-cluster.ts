/**
 * The default cluster and its console in virtual time. The nodes' algorithms run in the simulator. The code between
 * their events and the verdicts is the real one: each node's history and watchers, the handshake, and the console's
 * collector, monitor and checkers.
 */
import { fingerprint } from '../../../services/common/cluster.ts';
import { createAcceptor, runHandshake, SeenNonces } from '../../../services/common/net/handshake.ts';
import { startCollector } from '../../../services/console/collector.ts';
import { History } from '../../../services/node/control/history.ts';
import { Watchers } from '../../../services/node/control/watchers.ts';
import { generationOf, setupOf } from '../../../services/node/metrics/state-response.ts';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { RunChecker } from '../../../shared/checkers/run-checker.ts';
import { stream } from '../../../shared/core/random.ts';
import { release } from '../../../shared/core/release.ts';
import { scenarioConfigOf } from '../../../shared/histories/file/run-record.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import { node as protocolOf } from '../../../shared/runtime/node/node.ts';
import { baseLinkRulesOf, checkedClusterOf, configOf } from '../../../shared/scenarios/scenario.ts';
import { deliverRequest, injectFault } from '../../../shared/simulation/simulator/inject.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';
import { inVirtualTime, Program, VirtualSocket } from './virtual-network.ts';

const key = Buffer.alloc(32, 1);
const pingMs = 500;
const wallUs = Date.UTC(2026, 0) * 1_000;
const host = { source: 'counter', estimatedUs: 0, maximumUs: 0 };

export class WatchedCluster {
  /** Checks the true history. */
  oracle;
  /** The present console's monitor and program. */
  monitor;
  console;
  /** Called after each tick of the console. */
  onTick = () => undefined;
  /** The true events of each incarnation, by `node/incarnation`. */
  truth = new Map();
  warnings = [];
  /** The characters of past events that a node still has for a console that connects. */
  retained = Number.POSITIVE_INFINITY;

  /** Whether a paused node learns of a link fault only when it resumes, as a real one does. Otherwise that event comes late. */
  defersLinkFaults = false;

  constructor(seed, changes = {}) {
    this.random = stream(seed, 'console');
    this.scenario = { ...homeScenario, ...changes };
    this.checked = checkedClusterOf({ scenario: this.scenario, from: 0, jitter: 1 });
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

  run(seconds) {
    inVirtualTime(this.sim, () => this.sim.run(Math.round(seconds * 1e6)));
    return this;
  }

  /** Does something `seconds` from now. */
  after(seconds, action) {
    this.sim.at(this.sim.now() + Math.round(seconds * 1e6), action);
  }

  #record(original) {
    const { history, program } = this.boxes.get(original.node);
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

  start(id) {
    const [box, process] = [this.boxes.get(id), this.sim.process(id)];
    if (process.up) return;
    box.program?.kill();
    const [program, history] = [new Program(this.sim), new History()];
    const before = history.before.bind(history);
    history.before = (characters) => before(Math.min(characters, this.retained));
    Object.assign(box, { program, history });
    process.start();
    const recordLinkFault = process.host.recordLinkFault.bind(process.host);
    if (this.defersLinkFaults) process.host.recordLinkFault = (...args) => program.run(() => recordLinkFault(...args));
    // The console sends the active link faults to a node that starts.
    if (this.partition !== undefined) process.host.recordLinkFault(this.partition);
    const { name, role } = box.node;
    const processUs = Math.max(0, this.sim.now() - 1);
    const watchers = new Watchers({
      hello: () => ({
        version: 'test',
        bootId: 'boot',
        name,
        role,
        incarnation: process.incarnation,
        processUs,
        ...setupOf(process),
        ...generationOf(process),
      }),
      history,
      recordedUpTo: () => process.host.segment().trueUs,
      host: () => host,
      mode: () => process.state?.setup?.mode,
      counts: () => new Map(),
      pingMs,
    });
    program.tick(0, () => watchers.tick());
    Object.assign(box, {
      watchers,
      incarnation: process.incarnation,
      accept: (socket) => watchers.add(socket),
    });
  }

  kill(id) {
    this.sim.process(id).crash();
    this.boxes.get(id).program?.kill();
  }

  /** The web UI's kill: the container starts again at once, and tells the console that its node is down. */
  killByCommand(id) {
    const box = this.boxes.get(id);
    this.kill(id);
    this.after(0.2 + 0.6 * this.random(), () => {
      if (box.program?.isAlive) return;
      const accept = (socket) => socket.send(JSON.stringify({ type: 'down', forUs: 6e8 }));
      Object.assign(box, { program: new Program(this.sim), incarnation: 0, accept });
    });
  }

  stop(id) {
    const { program, watchers } = this.boxes.get(id);
    if (!this.sim.process(id).up) return;
    this.resume(id);
    this.sim.process(id).stop();
    program.run(() => watchers.close());
    program.kill();
  }

  pause(id) {
    if (!this.sim.process(id).up) return;
    this.sim.process(id).pause();
    this.boxes.get(id).program.isPaused = true;
  }

  resume(id) {
    if (!this.sim.process(id).paused) return;
    this.sim.process(id).resume();
    this.boxes.get(id).program.resume();
  }

  split(sides) {
    this.heal();
    this.partition = { verb: 'partition', sides };
    this.sim.applyLinkFault(this.partition);
  }

  heal() {
    if (this.partition !== undefined) this.sim.applyLinkFault({ verb: 'heal' });
    this.partition = undefined;
  }

  step(id, by) {
    this.injectClockFault(id, { fault: 'step', by });
  }

  injectClockFault(id, fault) {
    const { up, paused } = this.sim.process(id);
    if (up && !paused) injectFault(this.sim, { verb: 'clock', node: id, fault });
  }

  request(clusterRequest) {
    deliverRequest(this.sim, clusterRequest, undefined);
  }

  /** Closes the console's connection to a node. */
  disconnect(id) {
    for (const socket of this.boxes.get(id).program?.sockets ?? []) socket.terminate();
  }

  /** Holds back all traffic between the console and a node. */
  hold(id, seconds) {
    this.boxes.get(id).heldUntil = this.sim.now() + Math.round(seconds * 1e6);
  }

  /** The name server denies that a node exists, although it may run. */
  hide(id, seconds) {
    this.disconnect(id);
    this.boxes.get(id).hiddenUntil = this.sim.now() + Math.round(seconds * 1e6);
  }

  startConsole(runs) {
    this.console?.kill();
    const { clocks, election, mutex, faults } = this.checked;
    const origin = { release, config: scenarioConfigOf(this.scenario) };
    const monitor = new Monitor(this.nodes, 'docker', clocks, election, mutex ?? undefined, { faults, origin, runs });
    const program = new Program(this.sim);
    const nowUs = () => this.sim.now();
    let decode;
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
        dialler: { dial: ({ id }) => this.#dial(program, this.boxes.get(id)), close: () => undefined },
        warn: (_, message) => message.includes('handshake') || this.warnings.push(message),
      }),
    );
    let lastUs = nowUs();
    program.tick(15_000, () => {
      decode();
      if (nowUs() - lastUs > 1e6) monitor.handleStall(nowUs() - lastUs);
      lastUs = nowUs();
      monitor.tick(lastUs);
      this.onTick();
    });
    Object.assign(this, { monitor, console: program });
  }

  #dial(consoleProgram, box) {
    const { sim, random } = this;
    const socket = new VirtualSocket(consoleProgram);
    const arrival = () => Math.max(box.heldUntil, sim.now()) + Math.round(100 + 2_000 * random());
    const fail = (code) => {
      if (socket.readyState !== 0) return;
      socket.emit('error', Object.assign(new Error('cannot connect'), { code }));
      socket.terminate();
    };
    consoleProgram.after(6_000 * pingMs, () => fail(undefined));
    sim.at(arrival(), () => {
      const { program, node, incarnation, accept } = box;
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
          other,
          createAcceptor(identity, () => true, new SeenNonces()),
          (outcome) => outcome.ok && accept(other),
        );
        consoleProgram.run(() => socket.emit('open'));
      });
    });
    return socket;
  }
}
