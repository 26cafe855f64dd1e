/** The states of the default cluster, which is simulated here with the console's own monitor. */

import { prepareExperiment } from '../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario } from '../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../services/web/data/state/store.ts';

/** Returns a function that gives the state at a time in seconds. The times must not decrease. */
export function simulateStates(timeline: readonly string[]) {
  const experiment = prepareExperiment({ scenario: homeScenario.name, edits: timeline }, [homeScenario]);
  if (!experiment.ok) throw new Error(experiment.errors.join());
  const cluster = new SimulatedCluster(experiment);
  const store = new Store();
  store.apply(cluster.hello(1, 0), 0);
  return (seconds: number) => {
    while (cluster.uptoUs < seconds * 1e6) for (const frame of cluster.tick()) store.apply(frame, 0);
    const { last } = store.snapshots;
    if (last === undefined) throw new Error(`there is no state at ${seconds} s`);
    return last.state;
  };
}
