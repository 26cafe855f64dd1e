import { expect, it } from 'vitest';
import { prepareExperiment } from '../../../../../../services/web/data/simulation/experiment/experiment.ts';
import { SimulatedCluster } from '../../../../../../services/web/data/simulation/worker/cluster.ts';

it('ends a link fault at its own time, although another one was undone meanwhile', () => {
  const edits = ['1s partition kmc/mit 4s', '2s partition kmc/tapmi', '4s heal partition kmc/tapmi since 2000000us'];
  const cluster = new SimulatedCluster(prepareExperiment({ scenario: { nodes: 3, spanS: 10 }, edits }, []));
  while (!cluster.isOver) cluster.tick();
  expect(cluster.answers.get(2).response).toMatchObject({ ok: true });
  const trusted = cluster.history.findLast((e) => e.kind === 'heartbeat.trusted' && e.node === 1 && e.peer === 2);
  expect(Math.floor(trusted.trueUs / 1e6)).toBe(5);
});
