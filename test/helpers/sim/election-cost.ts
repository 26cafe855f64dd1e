/** The message cost of every election in a random cluster under a nemesis, checked as the console checks it. */

import type { Algorithm } from '../../../shared/algorithms/elections/config.ts';
import { ElectionChecker } from '../../../shared/checkers/election/election.ts';
import type { FinishedElection } from '../../../shared/checkers/election/tracker.ts';
import { electionConfigOf } from '../../../shared/runtime/tuning.ts';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';

/** Returns `verdict: detail` for each election. Even seeds run the safe variant, if the algorithm has one. */
export function electionCostVerdicts(algorithm: Algorithm, seed: number): readonly string[] {
  const { mutex, ...scenario } = randomCluster(seed, { election: [algorithm, seed % 2 === 0 ? 'safe' : 'classic'] });
  const members = scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : []));
  const checker = new ElectionChecker(electionConfigOf(scenario), { equalDelays: false, members });
  const finished = new Set<FinishedElection | undefined>();
  createScenarioSimulator(scenario, {
    seed,
    vectors: false,
    observe(event) {
      checker.observe(event);
      finished.add(checker.last(event.trueUs));
    },
  }).run(scenario.span);
  return [...finished].flatMap((election) =>
    election === undefined ? [] : [`${election.verdict.verdict}: ${election.verdict.detail}`],
  );
}

export const bugPattern = /^(?:bug|inconclusive)/;
