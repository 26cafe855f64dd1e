/**
 * The console tells the truth, whatever happens to the nodes, to its connections and to itself. The oracle is the
 * simulator's true history.
 */
import { afterEach, expect, it } from 'vitest';
import { clusterOf } from '../../../services/lab/launcher/cluster.ts';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { RunChecker } from '../../../shared/checkers/run-checker.ts';
import { stream } from '../../../shared/core/random.ts';
import { recordProcessFault } from '../../../shared/monitor/commands/process-commands.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import { compareAnswers } from '../../helpers/swarm/answers.ts';
import { watchClockAnswers } from '../../helpers/swarm/clock-answers.ts';
import { compareRounds, connectStore } from '../../helpers/swarm/page.ts';
import { amount, isReplay, swarm } from '../../helpers/swarm/swarm.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

const { observe } = RunChecker.prototype;
afterEach(() => Object.assign(RunChecker.prototype, { observe }));

/** Each takes the cluster, a node, a duration in seconds, and a function that picks from a list. */
const nodeFaults = {
  kill(cluster, id, lasts) {
    cluster.kill(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  'kill by command'(cluster, id, lasts) {
    cluster.killByCommand(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  'kill for good': (cluster, id) => cluster.kill(id),
  stop(cluster, id, lasts) {
    cluster.stop(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  pause(cluster, id, lasts) {
    cluster.pause(id);
    cluster.after(lasts, () => cluster.resume(id));
  },
  partition(cluster, id, lasts) {
    const side = [id, id === 1 ? 2 : 1];
    cluster.split([side, cluster.nodes.flatMap((node) => (side.includes(node.id) ? [] : [node.id]))]);
    cluster.after(2 * lasts, () => cluster.heal());
  },
  scramble: (cluster) => cluster.request({ verb: 'scramble' }),
};
const consoleFaults = {
  disconnect: (cluster, id) => cluster.disconnect(id),
  hold: (cluster, id, lasts) => cluster.hold(id, lasts),
  hide: (cluster, id, lasts) => cluster.hide(id, lasts),
  'pause the console'(cluster, _, lasts) {
    const program = cluster.console;
    program.isPaused = true;
    cluster.after(lasts, () => program.resume());
  },
  'restart the console'(cluster, _, lasts) {
    cluster.console.kill();
    cluster.after(lasts / 2, () => cluster.startConsole());
  },
};

/** Checks that the events which reach one console's checkers are a history that could have happened. */
function createHistoryCheck({ truth }) {
  const [running, lastSeq] = [new Map(), new Map()];
  let nowUs = 0;
  return ({ node, incarnation, seq, kind, trueUs }) => {
    const fail = (problem) => expect.fail(`${kind} of ${node}/${incarnation} at ${trueUs} ${problem}`);
    if (trueUs < nowUs) fail('is out of order');
    nowUs = trueUs;
    if (running.get(node) !== (kind === 'node.started' ? undefined : incarnation))
      fail(`comes while the running incarnation is ${running.get(node)}`);
    if (kind === 'node.started') running.set(node, incarnation);
    if (kind === 'node.stopped') running.delete(node);
    if (seq === 0) return;
    const key = `${node}/${incarnation}`;
    if (truth.get(key)[seq - 1]?.kind !== kind || seq <= (lastSeq.get(key) ?? 0))
      fail('did not happen, or is repeated');
    lastSeq.set(key, seq);
  };
}

const rulesWith = (verdicts, kind) => verdicts.filter(({ verdict }) => verdict === kind);
const viewOf = ({ up, follows }) =>
  [...up].map(([id, incarnation]) => `${id}/${incarnation} follows ${follows.get(id)?.leader}`).toSorted();

function play(seed) {
  const random = stream(seed, 'owner');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const algorithms = {
    clock: pick(['berkeley', 'cristian']),
    election: pick([...switchable.election.map((algorithm) => ({ algorithm })), { mode: 'safe' }]),
    mutex: { ...homeScenario.mutex, algorithm: pick(lockNames) },
  };
  const cluster = new WatchedCluster(seed, seed % 2 === 0 ? algorithms : {});
  const { oracle, scenario } = cluster;
  const ids = cluster.nodes.map(({ id }) => id);
  const story = [JSON.stringify([scenario.clock, scenario.election, scenario.mutex.algorithm])];
  const tell = () => `after:\n${story.join('\n')}\n`;

  let checker;
  let checkEvent;
  let startsSeen = 0;
  RunChecker.prototype.observe = function (event) {
    if (this !== oracle && this !== checker) [checker, checkEvent] = [this, createHistoryCheck(cluster)];
    if (this !== oracle) checkEvent(event);
    if (this !== oracle && event.kind === 'node.started' && event.seq === 1) startsSeen += 1;
    observe.call(this, event);
  };
  cluster.onTick = () => {
    const { verdicts, elections } = cluster.monitor.snapshot.state;
    const [bug] = rulesWith([...verdicts, elections.last?.verdict ?? {}], 'bug');
    if (bug === undefined) return;
    const truly = oracle.verdicts(cluster.sim.now()).find(({ rule }) => rule === bug.rule)?.verdict;
    expect.fail(`at ${cluster.sim.now() / 1e6} s, ${bug.rule} (truly ${truly}): ${bug.detail}\n${tell()}`);
  };

  for (const id of ids) cluster.after(2 * random(), () => cluster.start(id));
  cluster.after(3 * random(), () => cluster.startConsole());
  const isConsoleHealthy = seed % 3 === 0;
  if (!isConsoleHealthy) cluster.retained = pick([3_000, 30_000, 1e6]);
  cluster.run(5);
  const faults = Object.entries({ ...nodeFaults, ...(!isConsoleHealthy && consoleFaults) });
  for (let left = 2 + Math.floor(8 * random()); left > 0; left -= 1) {
    const [[name, inject], id, lasts] = [pick(faults), pick([...ids, 5, 5, 5]), pick([0.3, 2, 9]) * random()];
    story.push(`${cluster.sim.now() / 1e6} s: ${name}, node ${id}, ${lasts.toFixed(3)} s`);
    cluster.after(0, () => inject(cluster, id, lasts));
    cluster.run(pick([0.5, 3, 6]) * random());
  }
  cluster.run(32);

  const { state } = cluster.monitor.snapshot;
  const trueVerdicts = oracle.verdicts(cluster.sim.now());
  expect(cluster.warnings).toEqual([]);
  expect(
    state.nodes.filter(({ up }) => up).map(({ id, incarnation }) => [id, incarnation]),
    tell(),
  ).toEqual([...oracle.cluster.up].toSorted(([a], [b]) => a - b));
  expect(viewOf(checker.cluster), tell()).toEqual(viewOf(oracle.cluster));
  const agreementIn = (verdicts) => verdicts.find(({ rule }) => rule === 'election.agreement').detail.split('. ')[0];
  expect(agreementIn(state.verdicts), tell()).toBe(agreementIn(trueVerdicts));
  // A console that has missed nothing has no reason to leave a verdict open. Even a healthy one can miss a very short
  // incarnation.
  const undecidedIn = (verdicts) => rulesWith(verdicts, 'inconclusive').map(({ rule }) => rule);
  if (isConsoleHealthy && startsSeen === cluster.truth.size)
    expect(undecidedIn(trueVerdicts), tell()).toEqual(expect.arrayContaining(undecidedIn(state.verdicts)));
}

it('a node that is found running still runs the old lock when the others switch', () => play(1205));

it('the console agrees with the true history', { timeout: 0 }, () => {
  swarm(Number(process.env.SEEDS ?? amount(20, 200)), play, 'of-the-day');
});

const ownerFaults = {
  ...nodeFaults,
  'pause by command'(cluster, id, lasts) {
    recordProcessFault(cluster.monitor, 'pause', cluster.boxes.get(id).node.name, cluster.sim.now() + lasts * 1e6);
    nodeFaults.pause(cluster, id, lasts);
  },
  jump: (cluster, id, lasts) => cluster.step(id, Math.round(lasts * 1e5)),
  switch(cluster, _id, _lasts, pick) {
    const choices = [{ election: pick(switchable.election) }, { clock: 'cristian' }, { mutex: pick(lockNames) }];
    cluster.request({ verb: 'switch', choice: pick(choices) });
  },
};

const nodesOf = (members) =>
  clusterOf(members).map(({ id, name, role, offsetMs, driftPpm }) => ({
    id,
    name,
    role,
    offset: 1_000 * offsetMs,
    drift: driftPpm,
  }));

function playAndCompare(seed, members = 5) {
  const random = stream(seed, 'answers');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const cluster = new WatchedCluster(seed, { nodes: nodesOf(members) });
  const store = connectStore(cluster);
  cluster.defersLinkFaults = true;
  const ids = cluster.nodes.map(({ id }) => id);
  const story = [];
  for (const id of ids) cluster.after(0.3 * random(), () => cluster.start(id));
  cluster.after(0.3 * random(), () => cluster.startConsole());
  cluster.run(3);
  for (let left = 1 + Math.floor(4 * random()); left > 0; left -= 1) {
    const [[name, inject], id] = [pick(Object.entries(ownerFaults)), pick([...ids, ...Array(4).fill(members)])];
    const lasts = pick([1, 4, 12]) * random();
    story.push(`${cluster.sim.now() / 1e6} s: ${name}, node ${id}, ${lasts.toFixed(3)} s`);
    cluster.after(0, () => inject(cluster, id, lasts, pick));
    cluster.run(pick([1, 4, 9]) * random());
    if (left === 1 || random() < 0.3)
      compareAnswers(cluster, store, `at ${cluster.sim.now() / 1e6} s, after:\n${story.join('\n')}\n`);
  }
}

// A missed incarnation, a crash while a pause holds the snapshots back, and a history saved during a pause.
it.each([23, 67, 132, 143, 286, 431])('the answers agree for seed %i', (seed) => playAndCompare(seed));

it('a poll that a paused node reports late was not sent during the pause of its sender', () => playAndCompare(38));

it.each([3, 5, 10, 20])('the Clocks view shows what each round of %i members recorded', (members) => {
  const cluster = new WatchedCluster(1, { nodes: nodesOf(members), mutex: undefined });
  const store = connectStore(cluster);
  for (const { id } of cluster.nodes) cluster.after(0, () => cluster.start(id));
  cluster.after(0, () => cluster.startConsole());
  // Either of these two clocks agrees with the rest, but not both.
  cluster.after(9.3, () => cluster.step(1, 19_000));
  cluster.after(9.3, () => cluster.step(2, -8_000));
  expect(compareRounds(cluster.run(14), store, '')).toBeGreaterThan(4);
});

it('the views, status and the replay of a saved history give the same answers', { timeout: 0 }, () => {
  // A large cluster is slow to simulate, so only every fourth run can have more than six members.
  const membersOf = (seed) => 3 + (seed % 4 === 0 ? ((7 * seed) / 4) % 18 : seed % 4);
  swarm(Number(process.env.SEEDS ?? amount(20, 200)), (seed) => playAndCompare(seed, membersOf(seed)));
});

const withSign = (pick, sizesUs) => pick([1, -1]) * pick(sizesUs);
const clockFaults = {
  'jump beyond the panic limit': (cluster, id, _, pick) =>
    cluster.step(id, withSign(pick, [1_010e6, 1_500e6, 3_600e6])),
  'jump within the panic limit': (cluster, id, _, pick) => cluster.step(id, withSign(pick, [15_000, 3e6, 60e6, 990e6])),
  freeze(cluster, id, lasts) {
    cluster.injectClockFault(id, { fault: 'freeze' });
    cluster.after(2 * lasts, () => cluster.injectClockFault(id, { fault: 'thaw' }));
  },
  strobe(cluster, id, lasts, pick) {
    cluster.injectClockFault(id, { fault: 'strobe', by: withSign(pick, [30_000, 200_000, 5e6]) });
    cluster.after(2 * lasts, () => cluster.injectClockFault(id, { fault: 'steady' }));
  },
  'lone leader'(cluster, _id, lasts, pick) {
    const members = cluster.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    for (const id of members) cluster.kill(id);
    cluster.after(1, () => cluster.start(pick(members)));
    cluster.after(8 + lasts, () => cluster.start(pick(members)));
  },
};

/** Returns the kinds of answer that the views gave. */
function playAndAskAboutClocks(seed) {
  const random = stream(seed, 'clocks');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const [members, clock] = [pick([2, 3, 4, 5, 5]), pick(['berkeley', 'berkeley', 'cristian'])];
  const cluster = new WatchedCluster(seed, { nodes: nodesOf(members), clock, mutex: undefined });
  const store = connectStore(cluster);
  const ids = cluster.nodes.map(({ id }) => id);
  const [story, faultsUs] = [[`${members} members, ${clock}`], []];
  const { ask, finish } = watchClockAnswers(cluster, store, faultsUs, () => `after:\n${story.join('\n')}\n`);
  const [updateStore, after] = [cluster.onTick, cluster.after.bind(cluster)];
  cluster.onTick = () => {
    updateStore();
    ask();
  };
  // Every fault begins and ends in such an action.
  cluster.after = (seconds, action) => {
    faultsUs.push(cluster.sim.now() + Math.round(seconds * 1e6));
    after(seconds, action);
  };
  for (const id of ids) cluster.after(0.3 * random(), () => cluster.start(id));
  cluster.after(0.3 * random(), () => cluster.startConsole());
  cluster.run(pick([3, 10, 10]));
  for (let left = 1 + Math.floor(3 * random()); left > 0; left -= 1) {
    const [name, inject] = pick(Object.entries(random() < 0.65 ? clockFaults : ownerFaults));
    const [id, lasts] = [pick([...ids, members, members]), pick([1, 4, 12]) * random()];
    story.push(`${cluster.sim.now() / 1e6} s: ${name}, node ${id}, ${lasts.toFixed(3)} s`);
    cluster.after(0, () => inject(cluster, id, lasts, pick));
    cluster.run(pick([1, 6, 20]) * random());
  }
  cluster.run(20);
  return finish();
}

it('the page, status and the log say what is true of the clocks', { timeout: 0 }, () => {
  const answers = swarm(Number(process.env.SEEDS ?? amount(20, 200)), playAndAskAboutClocks);
  const kinds = ['agree', 'alone', 'apart', 'converging', 'frozen', 'jumping', 'refuses'];
  if (!isReplay) expect([...new Set(answers.flat())]).toEqual(expect.arrayContaining(kinds));
});
