/** The cost of every election of a random cluster under a nemesis, judged as a control room does it. */
import type { Held } from '../../shared/checkers/election/held.ts';
import { ElectionJudge } from '../../shared/checkers/election.ts';
import type { Algorithm } from '../../shared/elections/config.ts';
import { anyCluster } from '../../shared/sim/any-cluster.ts';
import { staged } from '../../shared/sim/play.ts';
import { electionOf } from '../../shared/tuning.ts';

/** `verdict: detail` of each. Even seeds run the safe variant, where there is one. */
export function costsIn(algorithm: Algorithm, seed: number): readonly string[] {
  const { mutex, ...scenario } = anyCluster(seed, { election: [algorithm, seed % 2 === 0 ? 'safe' : 'classic'] });
  const members = scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : []));
  const judge = new ElectionJudge(electionOf(scenario), { equalDelays: false, members });
  const held = new Set<Held | undefined>();
  staged(scenario, {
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
