/**
 * A random cluster and what befalls it, drawn from one number: how many members, which clock rule, election and lock, how bad its clocks and
 * links are, and a nemesis. After the last misfortune there is time to get over it.
 */
import { defaults as berkeley } from '../clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../clocks/cristian/cristian.ts';
import { type Algorithm, electionDefaults, type Mode } from '../elections/config.ts';
import { electionNames, isVariant } from '../elections/index.ts';
import type { Delay } from '../faults/delay.ts';
import { type Misfortune, nemesis } from '../faults/nemesis.ts';
import { type MutexAlgorithm, mutexDefaults, type Workload } from '../locks/config.ts';
import { lockNames } from '../locks/index.ts';
import type { ClockRule, Role } from '../node.ts';
import { nodeId } from '../protocol.ts';
import { between, pick, type Random, stream } from '../random.ts';
import type { Scenario, ScenarioNode } from '../scenario/scenario.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds } from '../time.ts';

/** What is chosen, and not drawn. */
export interface Chosen {
  readonly election?: readonly [Algorithm, Mode];
  readonly mutex?: MutexAlgorithm;
  readonly clock?: ClockRule;
  readonly kinds?: readonly Misfortune[];
  /** Nothing befalls it after so many misfortunes. */
  readonly most?: number;
  /** How many times slower it lives than the lab does by default, over links as fast. */
  readonly slower?: number;
}

const whole = (random: Random, least: number, most: number): number => Math.floor(between(random, least, most + 1));

const delays: readonly Delay[] = [
  { distribution: 'uniform', least: milliseconds(2), most: milliseconds(8) },
  { distribution: 'uniform', least: milliseconds(1), most: milliseconds(25) },
  { distribution: 'exponential', mean: milliseconds(4) },
  { distribution: 'normal', mean: milliseconds(10), deviation: milliseconds(3) },
  { distribution: 'pareto', least: milliseconds(1), shape: 2.5 },
];

/** Trouble comes between the first two of these, and the run ends at the third. */
const [calm, healed, end] = [seconds(4), seconds(30), seconds(60)] as const;

export function anyCluster(seed: number, chosen: Chosen = {}): Scenario {
  const random = stream(seed, 'cluster');
  const [algorithm, drawnMode] = chosen.election ?? [pick(random, electionNames), pick(random, ['classic', 'safe'] as const)];
  const mode = isVariant(algorithm, drawnMode) ? drawnMode : 'classic';
  const member = (id: number, name: string, role: Role): ScenarioNode => ({
    id: nodeId(id),
    name,
    role,
    offset: milliseconds(whole(random, -500, 500)),
    drift: ppm(whole(random, -100, 100)),
  });
  const members = Array.from({ length: whole(random, 3, 7) }, (_, i) => member(i + 1, `p${i + 1}`, 'member'));
  const nodes = [...members, ...(random() < 0.5 ? [member(101, 'mobile', 'device')] : []), member(103, 'ledger', 'ledger')];
  const think = pick(random, [seconds(1), seconds(2), seconds(5), seconds(5), 'saturated'] as const);
  const drawnClock = pick(random, ['berkeley', 'cristian'] as const);
  const scenario: Scenario = {
    name: `seed-${seed}`,
    title: 'A random cluster, and what befalls it.',
    seed,
    nodes,
    clock: chosen.clock ?? drawnClock,
    election: { algorithm, mode },
    mutex: { algorithm: chosen.mutex ?? pick(random, lockNames), workload: { think, shortest: milliseconds(20), longest: milliseconds(100) } },
    delay: pick(random, delays),
    loss: pick(random, [0, 0, 0.01, 0.05]),
    span: end,
    timeline: nemesis({ seed, nodes: nodes.map(({ name }) => name), from: calm, until: healed, kinds: chosen.kinds }).slice(0, chosen.most),
    expectations: [],
  };
  return chosen.slower === undefined ? scenario : slowed(scenario, chosen.slower, think);
}

/**
 * Heartbeats, readings and sections come `times` more rarely, as between computers that are not watched, and misfortunes as well, which last as
 * much longer. So hours are simulated in the time of minutes.
 */
function slowed(scenario: Scenario, times: number, think: Workload['think']): Scenario {
  const slow = (duration: Duration): Duration => microseconds(times * duration);
  const { election, mutex, timeline, span } = scenario;
  const { detector, listen, lease } = electionDefaults;
  const workload = { ...mutexDefaults.workload, think: slow(typeof think === 'string' ? seconds(1) : think) };
  return {
    ...scenario,
    election: { ...election, detector: { ...detector, every: slow(detector.every) }, listen: slow(listen), lease: slow(lease) },
    mutex: { ...mutex, workload, idlePause: slow(mutexDefaults.idlePause) },
    tuning: { cristian: { period: slow(cristian.period) }, berkeley: { period: slow(berkeley.period) } },
    timeline: timeline.map((deed) => ({ ...deed, at: slow(deed.at), ...('lasts' in deed && deed.lasts && { lasts: slow(deed.lasts) }) })),
    span: slow(span),
  };
}
