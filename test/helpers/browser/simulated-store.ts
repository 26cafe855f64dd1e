import { prepareExperiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario, homeScenarios } from '../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../services/web/data/state/store.ts';
import { readScenarioText } from '../swarm/chapter-scenario.ts';

/** The page's store after it has received the run up to `untilS`. */
export function storeAfter(untilS, edits = [], more = {}, scenario = homeScenario) {
  const experiment = prepareExperiment({ scenario: scenario.name, edits, ...more }, [scenario]);
  if (!experiment.ok) throw new Error(experiment.errors.join());
  const cluster = new SimulatedCluster(experiment);
  const store = new Store();
  store.apply(cluster.hello(1, 0), 0);
  while (cluster.uptoUs < untilS * 1e6) for (const frame of cluster.tick()) store.apply(frame, 0);
  const nameOf = (id) => store.hello.value.cluster.find((node) => node.id === id).name;
  return { store, cluster, nameOf, nowUs: cluster.uptoUs, state: store.snapshots.last.state };
}

/** The same for the whole run of a scenario file. */
export function storeAfterFile(text) {
  const scenario = readScenarioText(text);
  return storeAfter(scenario.span / 1e6, [], {}, scenario);
}

const withRealDrifts = homeScenarios.find(({ name }) => name === 'compose-cluster');

/** The same for the default cluster with real drifts, whose clocks stay within a few milliseconds. */
export const storeWithRealDrifts = (untilS, edits = [], more = {}) => storeAfter(untilS, edits, more, withRealDrifts);
