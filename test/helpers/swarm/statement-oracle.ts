/**
 * Runs a scenario, and checks what Lockstep says about it: the summary, the waits, the deadlocks, and the end that it
 * promises for a wait. The truth comes from the history, the simulator's processes and the state of each node's lock.
 */
import { expect } from 'vitest';
import { findLastWaits } from '../../../services/lab/runner/run-waits.ts';
import { simulatedContextOf } from '../../../services/lab/runner/simulated.ts';
import { formatStory } from '../../../services/lab/runner/story.ts';
import { RunJournal } from '../../../shared/monitor/journal/run-journal.ts';
import { maxDelayOf } from '../../../shared/runtime/faults/delay.ts';
import { withExpiries } from '../../../shared/runtime/faults/intervals.ts';
import { configOf, verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator, executeScenarioEntry } from '../../../shared/simulation/simulator/run-scenario.ts';
import { summaryOf } from '../summary-of.ts';
import { awaitedBy } from './awaited-nodes.ts';
import { readScenarioText } from './chapter-scenario.ts';
import { checkDeadlocks } from './deadlock-oracle.ts';
import { checkSummary } from './summary-oracle.ts';

const sampleUs = 250_000;

class Cluster {
  history = [];
  pauses = [];

  constructor(scenario, observe) {
    this.scenario = scenario;
    this.members = scenario.nodes.filter(({ role }) => role === 'member');
    this.awaited = awaitedBy(configOf(scenario, 'member').mutex ?? {});
    this.sim = createScenarioSimulator(scenario, {
      seed: scenario.seed,
      vectors: false,
      observe: (event) => {
        this.history.push(event);
        if (event.trueUs <= scenario.span) observe(event);
      },
    });
  }

  idOf = (name) => this.members.find((node) => node.name === name).id;
  nameOf = (id) => this.scenario.nodes.find((node) => node.id === id).name;
  processOf = (name) => this.sim.process(this.idOf(name));
  stateOf = (name) => (this.processOf(name).up ? (this.processOf(name).paused ? 'paused' : 'running') : 'down');
  /** The running members that want to enter. */
  listWaiting = () =>
    this.members
      .map(({ name }) => name)
      .filter((name) => this.stateOf(name) === 'running')
      .filter((name) => this.processOf(name).state.mutex?.contender.phase === 'wanted');

  runUntil(atUs) {
    this.sim.run(atUs - this.sim.now());
    for (const { id } of this.members) {
      const { paused: isPaused, up: isUp } = this.sim.process(id);
      if (isPaused !== (this.pauses.findLast(({ node }) => node === id)?.isPaused ?? false))
        this.pauses.push({ node: id, atUs, isPaused, isUp });
    }
  }
}

/** Whether the node has given a grant to `holder`, or has learnt of one, and has not got it back. */
function lacksRelease({ history }, id, holder) {
  const isReceipt = (e) => (e.kind === 'message.received' || e.kind === 'mutex.recovered') && e.from === holder;
  const isGiven = (e) =>
    (e.kind === 'message.sent' && e.to === holder && e.message.kind.endsWith('.grant')) ||
    (isReceipt(e) && e.message.inside === true);
  const isBack = (e) =>
    (isReceipt(e) && /\.(?:release|yield)$/.test(e.message.kind)) ||
    (e.kind === 'mutex.reclaimed' && e.from === holder) ||
    e.kind === 'node.started';
  const last = history.findLast((e) => e.node === id && (isGiven(e) || isBack(e)));
  return last !== undefined && isGiven(last);
}

function checkWaits(cluster, { waits, otherWaits, absent, tokenAt, obstacle }) {
  const { members, idOf, nameOf, stateOf, processOf } = cluster;
  const states = members.map(({ name }) => ({ node: name, state: stateOf(name) }));
  expect(absent).toEqual(states.filter(({ state }) => state !== 'running'));
  for (const node of obstacle?.nodes ?? []) expect(stateOf(node)).toBe(obstacle.state);
  // During a switch, the members run different locks.
  const setups = members.flatMap(({ name }) => (stateOf(name) === 'down' ? [] : [processOf(name).state.setup]));
  if (setups.some(({ number }) => number !== setups[0].number)) return;
  const waiting = cluster.listWaiting();
  const named = [...waits, ...otherWaits].map(({ node }) => node);
  expect(named).toEqual(expect.arrayContaining(waiting));
  expect(waiting).toEqual(expect.arrayContaining(otherWaits.map(({ node }) => node)));
  for (const { node, message, from, via } of waits) {
    const { state } = processOf(node);
    const awaited = cluster.awaited(state).map(nameOf);
    expect(stateOf(node)).toBe('running');
    if (message === 'RELEASE' && state.setup.mutex !== 'lamport') {
      expect(lacksRelease(cluster, idOf(node), idOf(from[0])), `${node} lacks RELEASE`).toBe(true);
      continue;
    }
    expect(waiting).toContain(node);
    if (message !== 'TOKEN') expect(awaited, `${node} lacks ${message}`).toEqual(expect.arrayContaining(from));
    // After a fault, a node may not yet know of the newest token.
    else if (via !== undefined && tokenAt !== null && cluster.sim.now() < cluster.scenario.timeline[0]?.at) {
      if (state.mutex.lock.epochState.epoch !== undefined) expect(awaited).toEqual([via]);
    }
  }
}

/** Each promise, the command that it asks for, and the event that it announces. */
const promises = [
  { name: 'restart', pattern: /end only when (\w+) restarts/, verb: 'restart' },
  { name: 'return', pattern: /end only when (\w+) can answer again/, verb: 'resume' },
  {
    name: 'lease',
    pattern: /when the lease of (\w+) expires/,
    announces: (e, id) => e.why === 'lapsed' && e.from === id,
  },
  {
    name: 'suspicion',
    pattern: /when the failure detector suspects (\w+)/,
    announces: (e, id) => e.kind === 'heartbeat.suspected' && e.peer === id,
  },
  { name: 'token', pattern: /when a leader creates a new token/, announces: (e) => e.kind === 'mutex.regenerated' },
  {
    name: 'election',
    pattern: /after a new leader is elected/,
    announces: (e) => e.kind === 'election.elected' && e.leader === e.node,
  },
];

/** Carries out what the text promises, and expects every waiting node to enter. Returns the name of the promise. */
function checkPromise(cluster, text, { waits }) {
  const { scenario, history, sim, idOf, members } = cluster;
  const promise = promises.find(({ pattern }) => pattern.test(text));
  if (promise === undefined) {
    expect(text).not.toMatch(/\bends\b/);
    return undefined;
  }
  const [, node] = promise.pattern.exec(text);
  const first = history.length;
  const hasEntered = (name) => history.slice(first).some((e) => e.kind === 'mutex.entered' && e.node === idOf(name));
  const waiting = cluster.listWaiting();
  const delayUs = maxDelayOf(scenario.delay);
  if (promise.verb !== undefined) {
    // Half of the runs first test that no timeout ends the wait.
    if (scenario.seed % 2 === 1) sim.run(6e6 + 10 * delayUs);
    const blocked = waits.filter((wait) => wait.from.includes(node) && waiting.includes(wait.node));
    expect(blocked.map((wait) => wait.node).filter(hasEntered), 'entered without the remedy').toEqual([]);
    executeScenarioEntry(sim, scenario, { at: sim.now(), verb: promise.verb, node });
  }
  const isAnnounced = () => history.slice(first).some((e) => promise.announces?.(e, node && idOf(node)) ?? true);
  const { longest } = configOf(scenario, 'member').mutex.workload;
  const limitUs = sim.now() + 20e6 + 3 * members.length * (longest + 20 * delayUs);
  while (sim.now() < limitUs && !(waiting.every(hasEntered) && isAnnounced())) sim.run(1e6);
  expect(isAnnounced(), 'the announced event').toBe(true);
  expect(
    waiting.filter((name) => !hasEntered(name)),
    'still waiting',
  ).toEqual([]);
  return promise.name;
}

/** Takes the text of a scenario file. Returns the run, its summary, its last waits, and the promise that was kept. */
export function checkStatements(text) {
  const scenario = readScenarioText(text);
  const context = simulatedContextOf(scenario);
  const journal = new RunJournal(context);
  const cluster = new Cluster(scenario, (event) => journal.observe(event));
  const samples = Array.from({ length: Math.floor(scenario.span / sampleUs) }, (_, i) => (i + 1) * sampleUs);
  const changes = withExpiries(scenario.timeline).map(({ at }) => at);
  let said = '';
  try {
    let waits;
    for (const atUs of [...samples, ...changes, scenario.span]
      .filter((us) => us <= scenario.span)
      .sort((a, b) => a - b)) {
      cluster.runUntil(atUs);
      journal.finish(atUs);
      waits = findLastWaits({ ...context, scenario: { ...scenario, span: atUs } }, journal);
      said = `at ${atUs} us: ${JSON.stringify(waits)}`;
      if (scenario.mutex !== undefined) checkWaits(cluster, waits);
    }
    const run = { ...context, history: [...cluster.history] };
    const { story: lines, end } = summaryOf(run);
    said = end;
    checkSummary(lines, run, cluster.pauses);
    // The summary's journal gets only some events. It must have the same lines as one that gets them all.
    const whole = new RunJournal(run);
    for (const event of run.history) whole.observe(event);
    const noEvents = { lines: [], dropped: 0, entries: {} };
    const fromJournal = formatStory(run, whole.finish(scenario.span), noEvents, 10_000).map((line) => line.trim());
    const normalise = (some) => some.map((line) => line.replaceAll(/\s/g, ' '));
    expect(normalise(lines)).toEqual(expect.arrayContaining(normalise(fromJournal)));
    expect(checkDeadlocks(run, verdictsOf(run))).toEqual([]);
    if (cluster.listWaiting().length > 0) expect(end).toMatch(/wait/);
    return { run, lines, end, promise: waits && checkPromise(cluster, end, waits) };
  } catch (error) {
    error.message = `${error.message}\n${said}\n${text}`;
    throw error;
  }
}
