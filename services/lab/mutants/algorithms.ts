/** The bugs that are planted into algorithms: each stands beside its paper (`mutants.ts`). */
import { mutants as ofBerkeley } from '../../../shared/clocks/berkeley/mutants.ts';
import { mutants as ofCristian } from '../../../shared/clocks/cristian/mutants.ts';
import { mutants as ofMarzullo } from '../../../shared/clocks/marzullo/mutants.ts';
import type { ElectionConfig } from '../../../shared/elections/config.ts';
import { electionNames } from '../../../shared/elections/index.ts';
import { electionMutants } from '../../../shared/elections/mutants.ts';
import { mutants as ofSafeBully } from '../../../shared/elections/safe-bully/mutants.ts';
import { constant, uniform } from '../../../shared/faults/delay.ts';
import { lockNames } from '../../../shared/locks/index.ts';
import { lockMutants, planting } from '../../../shared/locks/mutants.ts';
import { nodeId } from '../../../shared/protocol.ts';
import type { Deed, Scenario } from '../../../shared/scenario/scenario.ts';
import { milliseconds, none, ppm, seconds } from '../../../shared/time.ts';
import type { Tuning } from '../../../shared/tuning.ts';
import { clocks, crowd, device, electing, member, noticed, nowAndThen, onDemand } from './clusters.ts';
import type { Mutant } from './mutant.ts';

const tuned = (scenario: Scenario, tuning: Tuning): Scenario => ({
  ...scenario,
  tuning: {
    ...scenario.tuning,
    cristian: { ...scenario.tuning?.cristian, ...tuning.cristian },
    berkeley: { ...scenario.tuning?.berkeley, ...tuning.berkeley },
    ...(tuning.marzullo && { marzullo: tuning.marzullo }),
  },
});

const five = clocks('berkeley', 60, -80, 30, -40, 70);
const three = clocks('cristian', 60, -80, 300);
const served: Scenario = { ...three, nodes: [...three.nodes, device(101, -90)] };
/** Paths that are slower in one direction. */
const asymmetric: Scenario = {
  ...served,
  nodes: [...three.nodes, device(101, -90), device(102, 70), device(103, 20), device(104, -10)],
  links: [{ verb: 'delay', links: { from: ['p3'] }, delay: uniform(milliseconds(25), milliseconds(45)) }],
};
/** Where a bug of a clock rule shows, if not there. */
const shows: Readonly<Record<string, Scenario>> = {
  // Bounds so narrow that what a coordinator has yet to slew in does not fit into them.
  'berkeley/forgets-unfinished-slew': {
    ...five,
    nodes: [-190, -190, -190, 190].map((drift, i) => member(i + 1, 0, drift)),
    delay: uniform(milliseconds(0.1), milliseconds(0.1)),
  },
  // Adjustments that take longer than a round.
  'berkeley/obeys-stale-adjustments': {
    ...five,
    delay: { distribution: 'exponential', mean: milliseconds(120) },
    tuning: { berkeley: { discipline: 'offset', period: milliseconds(300), gather: milliseconds(200) } },
  },
  'cristian/guesses-least-delay': asymmetric,
  'cristian/claims-by-the-line': asymmetric,
  'cristian/claims-steadily-by-the-line': asymmetric,
  'cristian/ignores-the-way-back': { ...served, tuning: { cristian: { discipline: 'offset' } } },
  // Once nobody hears the leader any more, the rates of both clocks turn, each within what is allowed for.
  'cristian/grows-by-drift-alone': {
    ...three,
    nodes: [-190, -190, -190, 190].map((drift, i) => member(i + 1, 0, drift)),
    delay: constant(milliseconds(0.1)),
    timeline: [
      { at: seconds(12), verb: 'partition', sides: [['p1'], ['p2'], ['p3'], ['p4']] },
      ...[190, 190, 190, -190].map(
        (rate, i) => ({ at: seconds(12), verb: 'clock', node: `p${i + 1}`, fault: { fault: 'drift', rate: ppm(rate) } }) as const,
      ),
    ],
    span: seconds(22),
  },
};

/** A device that asks five members, of whom the one that answers last but one lies. */
const surveyed: Scenario = {
  ...five,
  nodes: [...five.nodes, device(101, -90)],
  links: [4, 5].map((id) => ({ verb: 'delay', links: { from: [`p${id}`], to: ['p101'] }, delay: constant(milliseconds(10 * id)) })),
  timeline: [{ at: none, verb: 'lie', node: 'p4', by: seconds(1), to: ['p101'] }],
  tuning: { servers: 'all' },
};

const ofClocks: readonly Mutant[] = [
  ...ofBerkeley.map(({ plant, ...bug }) => {
    const sound = shows[bug.name] ?? five;
    return { ...bug, sound, planted: tuned(sound, { berkeley: { plant } }) };
  }),
  ...ofCristian.map(({ plant, ...bug }) => {
    const sound = shows[bug.name] ?? served;
    return { ...bug, sound, planted: tuned(sound, { cristian: { plant } }) };
  }),
  ...ofMarzullo.map(({ plant, ...bug }) => ({ ...bug, sound: surveyed, planted: tuned(surveyed, { marzullo: { plant } }) })),
];

const ofElections: readonly Mutant[] = electionNames.flatMap((algorithm) =>
  electionMutants[algorithm].map(({ plant, where = {}, ...bug }) => {
    const { nodes, down = nodes === undefined ? [10] : [], initiators, options } = where;
    const held = (planted: Partial<ElectionConfig>): Scenario => noticed({ algorithm, ...options, ...planted }, nodes, down, initiators);
    return { ...bug, sound: held({}), planted: held({ plant: plant as never }) };
  }),
);

/** 2 and 3 cannot hear each other; 1 hears both, lets one of them act, and starts anew again and again. */
const torn: Scenario = {
  ...electing(3),
  links: [{ verb: 'lose', links: { from: ['p2'], to: ['p3'], both: true }, probability: 1 }],
  timeline: Array.from({ length: 225 }, (_, i) => seconds(3 + i / 25)).flatMap((at): readonly Deed[] => [
    { at, verb: 'kill', node: 'p1' },
    { at, verb: 'restart', node: 'p1' },
  ]),
};
/** The leader is cut off from everybody. */
const alone: Scenario = {
  ...electing(5),
  timeline: [{ at: seconds(5), verb: 'partition', sides: [['p5'], ['p1', 'p2', 'p3', 'p4']] }],
};
const ofVotes: readonly Mutant[] = ofSafeBully.map(({ plant, ...bug }) => {
  const scenario = bug.name === 'safe-bully/outlives-its-lease' ? alone : torn;
  return {
    ...bug,
    sound: { ...scenario, election: { mode: 'safe' } },
    planted: { ...scenario, election: { mode: 'safe', plant: plant as never } },
  };
});

const ofLocks: readonly Mutant[] = lockNames.flatMap((algorithm) =>
  lockMutants[algorithm].map((bug) => {
    const name = `${algorithm}/${bug.name}`;
    const { wants, quorums } = bug.where ?? {};
    const sound = crowd({
      algorithm,
      ...(wants && { workload: wants === 'once' ? onDemand : nowAndThen }),
      ...(quorums && { quorums: quorums.map((ids) => ids.map(nodeId)) }),
    });
    return { name, says: bug.does, rule: bug.rule, sound, planted: { ...sound, mutex: { ...sound.mutex, plant: planting(algorithm, bug) } } };
  }),
);

export const algorithmMutants: readonly Mutant[] = [...ofClocks, ...ofElections, ...ofVotes, ...ofLocks];
