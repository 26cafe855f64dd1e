/**
 * A crash in the middle of an instant: just before or after a process keeps something, or hands a message over, under every election and
 * every lock. The leader has just been killed, so that there is much to do; whoever crashes is back soon, and no rule is broken.
 */
import { describe, expect, it } from 'vitest';
import type { Algorithm, Mode } from '../../shared/elections/config.ts';
import { electionNames } from '../../shared/elections/index.ts';
import { lockNames } from '../../shared/locks/index.ts';
import { between, stream } from '../../shared/random.ts';
import { Checkers } from '../../shared/scenario/scenario.ts';
import { failPoints } from '../../shared/sim/process.ts';
import { type RandomClusterOptions, randomCluster } from '../../shared/sim/random-cluster.ts';
import { createScenarioSimulator } from '../../shared/sim/run-scenario.ts';
import { later, milliseconds, seconds, type TrueTime } from '../../shared/time.ts';
import { isReplay, swarm } from './swarm.ts';

const killed = seconds(5);
const back = seconds(9);

/** What is wrong, and how many crashed in the middle of an instant. */
function crashing(seed: number, chosen: RandomClusterOptions): { readonly bugs: readonly string[]; readonly crashed: number } {
  const scenario = { ...randomCluster(seed, chosen), timeline: [], span: seconds(30) };
  const random = stream(seed, 'fail points');
  const judges = new Checkers(scenario);
  const sim = createScenarioSimulator(scenario, { seed, vectors: false, observe: (event) => judges.observe(event) });
  const ids = scenario.nodes.filter(({ role }) => role !== 'device').map(({ id }) => id);
  const leader = Math.max(...scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])));
  const others = ids.filter((id) => id !== leader);
  let crashed = 0;
  const at = (after: number, run: () => void): void => sim.at(later(0 as TrueTime, milliseconds(after / 1_000)), run);
  at(killed, () => {
    sim.process(ids.find((id) => id === leader) ?? expect.fail()).crash();
    const point = failPoints[seed % failPoints.length] ?? 'after-persist';
    const most = point.endsWith('send') ? 120 : 2;
    for (const id of others.filter(() => random() < 0.5)) sim.process(id).failAt(point, 1 + Math.floor(between(random, 0, most)));
  });
  for (let time: number = killed; time < back; time += 200_000)
    at(time + 100_000, () => {
      const down = others.filter((id) => !sim.process(id).up);
      crashed += down.length;
      for (const id of down) sim.process(id).start();
    });
  at(back, () => {
    for (const id of ids) sim.process(id).start();
  });
  sim.run(scenario.span);
  return { bugs: judges.verdicts(sim.now()).flatMap(({ rule, verdict, detail }) => (verdict === 'bug' ? [`${rule}: ${detail}`] : [])), crashed };
}

const elections: readonly (readonly [Algorithm, Mode])[] = [...electionNames.map((name) => [name, 'classic'] as const), ['bully', 'safe']];
const endures = (few: number, chosen: RandomClusterOptions): void => {
  const play = (seed: number): number => {
    const found = crashing(seed, chosen);
    expect(found.bugs).toEqual([]);
    return found.crashed;
  };
  const played = swarm(few, play, false);
  if (!isReplay) expect(played.reduce((a, b) => a + b, 0)).toBeGreaterThan(0);
};

describe('a crash between two effects of one instant', () => {
  it.each(elections)('is got over by %s (%s)', (algorithm, mode) => endures(4, { election: [algorithm, mode] }));
  it.each(lockNames)('is got over by %s', (mutex) => endures(4, { mutex }));
});
