/**
 * The console tells the truth, whatever happens to the nodes, to its connections and to itself. The oracle is the
 * simulator's true history.
 */
import { afterEach, expect, it } from 'vitest';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { RunChecker } from '../../../shared/checkers/run-checker.ts';
import { stream } from '../../../shared/core/random.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import { nodeFaults } from '../../helpers/swarm/owner-faults.ts';
import { swarm } from '../../helpers/swarm/swarm.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

const { observe } = RunChecker.prototype;
afterEach(() => Object.assign(RunChecker.prototype, { observe }));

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
  swarm(Number(process.env.SEEDS ?? 20), play, 'of-the-day', 30);
});
