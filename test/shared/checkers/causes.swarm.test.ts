/** Every cause that a verdict gives, at any second of a random run, has happened. */
import { expect, it } from 'vitest';
import { stream } from '../../../shared/core/random.ts';
import { checkerOf } from '../../../shared/scenarios/scenario.ts';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';
import { checkCause } from '../../helpers/swarm/cause-oracle.ts';
import { judgeFaultPair } from '../../helpers/swarm/fault-pairs.ts';
import { isReplay, swarm } from '../../helpers/swarm/swarm.ts';

/** The oracle must understand every cause with one of these assumptions, so that a new wording cannot escape it. */
const understood = [
  'unexpired-lease',
  'no-crash',
  'no-long-pause',
  'no-loss',
  'bounded-delay',
  'bounded-drift',
  'continuous-clocks',
];

/** A random cluster seldom has a section that outlasts a lease. */
function drawLongSections(seed) {
  const random = stream(seed, 'leases');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const nodes = ['kmc', 'mit', 'tapmi', 'sols'];
  const drawFault = () =>
    pick([
      'partition kmc,mit/tapmi,sols --for 9s',
      'partition kmc,mit,tapmi/sols --for 9s',
      'partition kmc/mit,tapmi,sols --for 5s',
      `hold sols:${pick(nodes.slice(0, -1))} 1500ms`,
      'delay all constant:300ms --for 3s',
      ...['pause', 'kill', 'freeze'].map((verb) => `${verb} ${pick(nodes)} --for 3s`),
    ]);
  return scenarioOf({
    seed,
    nodes,
    election: { algorithm: 'bully', mode: pick(['classic', 'classic', 'safe']) },
    mutex: { algorithm: 'central-lease', think: '1s', hold: pick(['700ms', '2s', '4s']) },
    timeline: [3_000, 7_000].map((ms) => `${ms + Math.floor(4_000 * random())}ms ${drawFault()}`),
    span: '20s',
  });
}

const listCauses = ({ cause, possibleCauses = [], atUs }) =>
  [cause, ...possibleCauses].map((one) => ({ cause: one, atUs }));

/** Returns the kinds of statement that were checked. */
function checkCausesIn(scenario) {
  const [checker, history, checked, kinds] = [checkerOf(scenario), [], new Set(), []];
  const observe = (event) => {
    history.push(event);
    checker.observe(event);
  };
  const sim = createScenarioSimulator(scenario, { seed: scenario.seed, vectors: false, observe });
  while (sim.now() < scenario.span) {
    sim.run(1e6);
    for (const verdict of checker.verdicts(sim.now()))
      for (const { cause, atUs } of [verdict, verdict.ongoing ?? {}].flatMap(listCauses)) {
        if (cause === undefined || checked.has(`${atUs} ${cause.description}`)) continue;
        checked.add(`${atUs} ${cause.description}`);
        const statements = checkCause(scenario, history, cause.description, atUs ?? sim.now());
        const context = `${verdict.rule} at ${(atUs ?? sim.now()) / 1e6} s: ${cause.description}`;
        expect(
          statements.filter(({ hasHappened }) => !hasHappened),
          context,
        ).toEqual([]);
        if (understood.includes(cause.assumption)) expect(statements, context).not.toEqual([]);
        kinds.push(...statements.map(({ kind }) => kind));
      }
  }
  return kinds;
}

it('every cause has happened, and every kind of cause is reached', { timeout: 0 }, () => {
  const kinds = swarm(Number(process.env.SEEDS ?? 30), (seed) =>
    checkCausesIn(seed % 3 === 0 ? randomCluster(seed) : drawLongSections(seed)),
  );
  const wanted = [
    'lapsed lease',
    'crash',
    'pause',
    'partition',
    'lost message',
    'late message',
    'clock fault',
    'two leaders',
  ];
  if (!isReplay) expect(wanted.filter((kind) => !kinds.flat().includes(kind))).toEqual([]);
});

it('of two faults, the one that violates the invariant by itself is named', { timeout: 0 }, () => {
  const judged = swarm(
    Number(process.env.SEEDS ?? 20),
    (seed) => {
      const violations = judgeFaultPair(seed);
      expect(violations.filter(({ namesHarmful }) => !namesHarmful)).toEqual([]);
      return violations;
    },
    // Two faults can act together, and then either is a right cause.
    'none',
  );
  if (!isReplay) expect(judged.flat()).not.toEqual([]);
});
