/** The cost of every election of a random cluster under a nemesis, judged as a control room does it. */
import type { FinishedElection } from '../../shared/checkers/election/tracker.ts';
import { ElectionChecker } from '../../shared/checkers/election.ts';
import type { Algorithm } from '../../shared/elections/config.ts';
import { randomCluster } from '../../shared/sim/random-cluster.ts';
import { createScenarioSimulator } from '../../shared/sim/run-scenario.ts';
import { electionConfigOf } from '../../shared/tuning.ts';

/** `verdict: detail` of each. Even seeds run the safe variant, where there is one. */
export function costsIn(algorithm: Algorithm, seed: number): readonly string[] {
  const { mutex, ...scenario } = randomCluster(seed, { election: [algorithm, seed % 2 === 0 ? 'safe' : 'classic'] });
  const members = scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : []));
  const judge = new ElectionChecker(electionConfigOf(scenario), { equalDelays: false, members });
  const held = new Set<FinishedElection | undefined>();
  createScenarioSimulator(scenario, {
    seed,
    vectors: false,
    observe(event) {
      judge.observe(event);
      held.add(judge.last(event.trueUs));
    },
  }).run(scenario.span);
  return [...held].flatMap((one) => (one === undefined ? [] : [`${one.verdict.verdict}: ${one.verdict.detail}`]));
}

export const aBug = /^bug/;
