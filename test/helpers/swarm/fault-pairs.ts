/** Runs two faults together and each alone, to see which of them a verdict names. It uses no code of the checkers. */
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { stream } from '../../../shared/core/random.ts';
import { checkerOf } from '../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../sim/scenario-of.ts';

const members = ['kmc', 'mit', 'sols', 'master'];

/** Each fault has a command, and a pattern that finds it in a cause. */
function listFaults(pick, nodes) {
  const node = pick([...nodes, 'master']);
  const other = pick(nodes.filter((name) => name !== node));
  const rest = nodes.filter((name) => name !== node);
  const lasts = pick(['', ' --for 2s', ' --for 6s']);
  const [by, amount] = pick([
    ['2ms', '2 ms'],
    ['50ms', '50 ms'],
    ['-300ms', '-300 ms'],
    ['1s', '1 s'],
  ]);
  const ppm = pick([300, 5_000, -20_000]);
  const percent = pick([10, 90]);
  const delayMs = pick([40, 900]);
  const link = `from (?:${node} to ${other}|${other} to ${node})`;
  return {
    lie: [
      `lie ${node} ${by}${pick(['', '', ` ${other}`])}${lasts}`,
      `${node} reports a time that is wrong by ${amount}`,
    ],
    step: [`step ${node} ${by}`, `the clock of ${node} jumped by ${amount}`],
    drift: [`drift ${node} ${ppm}ppm`, `of ${node} drifts by ${ppm} |rate of the clock of ${node}`],
    freeze: [`freeze ${node}${lasts}`, `the clock of ${node} (?:froze|runs again)`],
    kill: [`kill ${node}${lasts}`, `${node} (?:crashed|is down|restarted|started)|${node}, which has restarted`],
    pause: [`pause ${node} ${pick(['200ms', '3s'])}`, `${node} was paused`],
    partition: [
      `partition ${node}/${rest.join()}${lasts}`,
      `from (?:${node} to \\S+|\\S+ to ${node}) was (?:dropped on a )?cut`,
    ],
    lose: [`lose ${node}:${other} ${percent / 100}${lasts}`, `${link} (?:loses ${percent} %|was lost)`],
    delay: [
      `delay ${node}:${other} constant:${delayMs}ms${lasts}`,
      `${link} (?:delays messages by up to ${delayMs}|took)`,
    ],
  };
}

function drawPair(seed) {
  const random = stream(seed, 'fault pairs');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const nodes = members.slice(pick([0, 0, 1, 2]));
  const cluster = {
    seed,
    nodes,
    clock: pick(['cristian', 'berkeley']),
    ...pick([{}, { election: 'bully' }, { election: pick(['bully', 'ring']), mutex: pick(lockNames) }]),
    span: '22s',
  };
  // The faults of clocks come more often, because all of them can violate the same invariant.
  const verbs = ['lie', 'lie', 'step', 'drift', ...Object.keys(listFaults(pick, nodes))];
  const first = pick(verbs);
  const faults = [first, random() < 0.2 ? first : pick(verbs)].map((verb) => {
    const [command, pattern] = listFaults(pick, nodes)[verb];
    return { entry: `${5_000 + Math.floor(6_000 * random())}ms ${command}`, pattern: new RegExp(pattern) };
  });
  return { cluster, faults };
}

function findViolations(cluster, faults) {
  const scenario = scenarioOf({ ...cluster, timeline: faults.map(({ entry }) => entry) });
  const checker = checkerOf(scenario);
  const observe = (event) => checker.observe(event);
  const sim = createScenarioSimulator(scenario, { seed: scenario.seed, vectors: false, observe });
  sim.run(scenario.span);
  return checker.finalVerdicts(sim.now()).filter(({ isViolated }) => isViolated);
}

/** Returns the violations that only one of the two faults causes by itself. */
export function judgeFaultPair(seed) {
  const { cluster, faults } = drawPair(seed);
  const together = findViolations(cluster, faults);
  if (together.length === 0) return [];
  const alone = faults.map((fault) => findViolations(cluster, [fault]).map(({ rule }) => rule));
  return together.flatMap(({ rule, detail }) => {
    const harmful = faults.find((_, i) => alone[i].includes(rule));
    const harmless = faults.find((_, i) => !alone[i].includes(rule));
    if (harmful === undefined || harmless === undefined) return [];
    return {
      rule,
      detail,
      cluster,
      harmful: harmful.entry,
      harmless: harmless.entry,
      namesHarmful: harmful.pattern.test(detail),
    };
  });
}
