import { expect, it } from 'vitest';
import { prepareExperiment } from '../../../../../../services/web/data/simulation/experiment/experiment.ts';
import { experimentFromLiveCluster } from '../../../../../../services/web/data/simulation/experiment/from-live-cluster.ts';
import { scenarios } from '../../../../../../shared/scenarios/catalog/index.ts';
import { hello, stateView } from '../../../../../helpers/unit/frames.ts';

it('turns a live cluster into an experiment that can be simulated', () => {
  const live = stateView({
    setup: { number: 0, election: 'ring', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: 'raymond' },
    faults: [
      { id: 1, verb: 'partition', args: ['kmc/mit'], sinceUs: 0, untilUs: null, undo: { verb: 'heal', args: [1] } },
      { id: 2, verb: 'nemesis', args: ['7'], sinceUs: 0, untilUs: null, undo: { verb: 'calm', args: [] } },
    ],
  });
  const experiment = experimentFromLiveCluster(hello, live);
  expect(experiment.edits).toEqual(['3s partition kmc/mit']);
  const found = prepareExperiment(experiment, scenarios);
  expect(
    found.ok && [
      found.scenario.election?.algorithm,
      found.scenario.mutex?.algorithm,
      found.scenario.nodes.map(({ name }) => name),
    ],
  ).toEqual(['ring', 'raymond', ['kmc', 'mit']]);
});
