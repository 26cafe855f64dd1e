import { expect, it } from 'vitest';
import { prepareExperiment } from '../../../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario } from '../../../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../../../services/web/data/state/store.ts';
import { groupByCause } from '../../../../../services/web/views/verdicts/effects.ts';
import { incidentsAt } from '../../../../../services/web/views/verdicts/incidents.ts';
import { problemsOf } from '../../../../../shared/checkers/standing.ts';

function listGroupsAfter(edits) {
  const experiment = prepareExperiment({ scenario: homeScenario.name, edits }, [homeScenario]);
  if (!experiment.ok) throw new Error(experiment.errors.join());
  const [cluster, store, untilUs] = [new SimulatedCluster(experiment), new Store(), 25e6];
  store.apply(cluster.hello(1, 0), 0);
  while (cluster.uptoUs < untilUs) for (const frame of cluster.tick()) store.apply(structuredClone(frame), 0);
  const nameOf = (id) => store.hello.value.cluster.find((node) => node.id === id).name;
  const incidents = incidentsAt(store, untilUs, nameOf);
  return groupByCause(problemsOf(store.snapshots.last.state.verdicts), incidents, nameOf);
}

it.each([
  ['two coordinators', 'kmc,mit,tapmi/sols,master'],
  ['a coordinator without the ledger', 'kmc,mit,tapmi,ledger/sols,master,mobile'],
])('lists a partition as one cause, although it broke the lock through %s', (_, sides) => {
  const edits = [`8s partition ${sides} 8s`];
  const groups = listGroupsAfter(edits);
  expect(groups.map(({ cause, problems }) => [cause, problems.map(({ of }) => of.rule).sort()])).toEqual([
    [
      expect.stringContaining('The network was partitioned'),
      ['election.agreement', 'election.one-leader', 'mutex.exclusion'],
    ],
  ]);
});

it.each([
  ['election.one-leader', ['8s partition kmc,mit,tapmi,sols/master 8s', '10s pause sols 4s'], /was cut.*paused/],
  ['clock.bound', ['3s step kmc 100ms', '3s step master -80ms', '20s step master 500ms'], /master.*500/],
])('lists a violation of %s under all its possible causes', (rule, edits, cause) => {
  const isOfRule = ({ of, possibleCauses }) => of.rule === rule && possibleCauses !== undefined;
  expect(listGroupsAfter(edits).find(({ problems }) => problems.some(isOfRule)).cause).toMatch(cause);
});
