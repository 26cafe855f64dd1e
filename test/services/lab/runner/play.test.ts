/** A run reports each switch that changed nothing. */
import { expect, it } from 'vitest';
import { runLongTask } from '../../../../services/common/cli/long-task.ts';
import { startPlayback } from '../../../../services/lab/runner/play.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

const noLeader = 'there is no leader, and only the leader can switch algorithms';

it.each([
  [['5s kill master', '5.2s switch --mutex lamport'], [noLeader]],
  [['5s kill kmc', '5s kill master', '5.2s switch --mutex lamport'], [noLeader]],
  [['5s kill master', '5.2s switch master --mutex lamport'], ['master is down']],
  [['5.2s switch kmc --mutex lamport'], ['only the leader can switch algorithms']],
  [['5.2s switch --mutex lamport'], []],
])('%j is declined for the reasons %j', async (timeline, reasons) => {
  const scenario = scenarioOf({ nodes: ['kmc', 'master'], election: 'bully', mutex: 'central', span: '6s', timeline });
  const options = { on: 'simulator', seed: 1, program: undefined, vectors: false, onPrinted: () => undefined } as const;
  const { declinedSwitches } = await runLongTask({ json: true }, async (task) =>
    (await startPlayback(scenario, options, task)).play(() => undefined),
  );
  expect(declinedSwitches).toEqual(reasons.map((why) => ({ at: 5_200_000, why })));
});
