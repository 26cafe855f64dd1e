/** The Scenarios view of a live cluster: a link that opens a simulation with the same configuration. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { StatusPanel } from '../components/panels/status-panel.tsx';
import { Topology } from '../components/topology/topology.tsx';
import { experimentFromLiveCluster } from '../simulation/experiment/from-live-cluster.ts';
import { encodeSharedRun } from '../simulation/experiment/shared-run.ts';
import { store } from '../state/model.ts';
import './scenarios.css';

export function LiveLab() {
  const url = useSignal('');
  const hello = store.hello.value;
  const state = store.shown.value;
  // Rebuild the URL only if the algorithms, the active faults or the set of running nodes change, not on every
  // snapshot.
  const configKey = JSON.stringify([state?.setup, state?.faults, state?.nodes.map(({ up }) => up)]);
  useEffect(() => {
    if (hello === undefined || state === undefined) return;
    void encodeSharedRun(experimentFromLiveCluster(hello, state)).then((text) => {
      url.value = `#run=${text}&view=lab`;
    });
  }, [configKey, hello]);
  return (
    <div class="with-stage lab">
      <Topology />
      <aside>
        <StatusPanel />
        <section class="panel bench" aria-labelledby="otherwise-title">
          <h3 id="otherwise-title">Simulate this cluster</h3>
          <p>
            Simulate the same nodes, clocks and algorithms in your browser. Undo changes, drop a message, try another
            algorithm or share the run. It is a new run: this cluster keeps running.
          </p>
          <p>
            <a class="way" href={url.value} target="_blank" rel="noopener">
              Open it in the lab
            </a>
          </p>
        </section>
      </aside>
    </div>
  );
}
