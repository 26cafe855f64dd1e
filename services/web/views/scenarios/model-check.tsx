/**
 * The model checking panel. A separate worker explores every interleaving of a small cluster, and the user can play the
 * shortest counterexample.
 */

import { signal, useSignal } from '@preact/signals';
import { findAlgorithm } from '../../../../shared/monitor/sentences/algorithms.ts';
import { Checkbox, Field } from '../../components/widgets/form-dialog.tsx';
import { LoadFailure } from '../../components/widgets/load-failure.tsx';
import { Select } from '../../components/widgets/select.tsx';
import type { FromWorker } from '../../data/simulation/experiment/messages.ts';
import type { SearchOutcome, SearchRequest } from '../../data/simulation/experiment/search.ts';
import { chooseRun } from '../../data/simulation/source.ts';
import { startWorker } from '../../data/simulation/workers.ts';
import { store } from '../../data/state/model.ts';

type SearchStatus =
  | { readonly is: 'idle' | 'failed' }
  | { readonly is: 'searching'; readonly worker: Worker }
  | { readonly is: 'found'; readonly found: SearchOutcome };
const searchStatus = signal<SearchStatus>({ is: 'idle' });

function startSearch(options: SearchRequest): void {
  stopSearch();
  const worker = startWorker();
  searchStatus.value = { is: 'searching', worker };
  worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
    if (data.is !== 'searched') return;
    worker.terminate();
    searchStatus.value = { is: 'found', found: data.found };
  };
  worker.onerror = () => {
    worker.terminate();
    searchStatus.value = { is: 'failed' };
  };
  worker.postMessage({ is: 'search', wanted: options });
}

function stopSearch(): void {
  if (searchStatus.value.is === 'searching') searchStatus.value.worker.terminate();
  searchStatus.value = { is: 'idle' };
}

const sizes = [
  [2, 'two nodes'],
  [3, 'three nodes'],
] as const;

export function ModelCheckPanel() {
  const options = useSignal<SearchRequest>({ name: 'bully', mode: 'classic', nodes: 3, timers: 1, yields: true });
  const set = (changed: Partial<SearchRequest>): void => {
    options.value = { ...options.value, ...changed };
  };
  const { election = [], mutex = [] } = store.hello.value?.choices ?? {};
  // Leave out `off`, which is not a lock, and the token ring, which depends on a timer.
  const locks = mutex.filter((name) => name !== 'off' && findAlgorithm(name)?.topology !== 'ring');
  const { name, mode, nodes, timers, yields } = options.value;
  const status = searchStatus.value;
  return (
    <details>
      <summary>Model checking</summary>
      <p class="soft">Explores every order of events in a small cluster to find a violation.</p>
      <Field label="Cluster size">
        <Select options={sizes} value={nodes} onChange={(count) => set({ nodes: count })} />
      </Field>
      <Field label="Algorithm">
        <Select options={[...election, ...locks]} value={name} onChange={(one) => set({ name: one as typeof name })} />
      </Field>
      {findAlgorithm(name)?.safe && (
        <Checkbox label="Majority votes" isOn={mode === 'safe'} set={(on) => set({ mode: on ? 'safe' : 'classic' })} />
      )}
      {findAlgorithm(name)?.topology === 'quorums' && (
        <Checkbox label="Inquire and yield" isOn={yields} set={(on) => set({ yields: on })} />
      )}
      <Checkbox label="One early timeout" isOn={timers > 0} set={(on) => set({ timers: on ? 1 : 0 })} />
      <button type="button" onClick={() => (status.is === 'searching' ? stopSearch() : startSearch(options.value))}>
        {status.is === 'searching' ? 'Searching… stop' : 'Search'}
      </button>
      {status.is === 'failed' && (
        <p class="error-box warn" role="alert">
          <LoadFailure what="The model checker could not be loaded." retry={() => startSearch(options.value)} />
        </p>
      )}
      {status.is === 'found' && <Result {...status.found} />}
    </details>
  );
}

function Result({ states, complete, violation, run }: SearchOutcome) {
  if (violation === null)
    return (
      <p role="status" class={complete ? 'good' : 'warn'}>
        {states} states, {complete ? 'no violation' : 'no violation so far. The search stopped at its limit'}.
      </p>
    );
  return (
    <div role="status">
      <p class="warn">
        <strong>{violation.rule}</strong> is violated after {violation.steps.length} steps, found in {states} states.
      </p>
      <ol class="steps">
        {violation.steps.map((step, i) => (
          <li key={`${i} ${step}`}>{step}</li>
        ))}
      </ol>
      {run !== undefined && (
        <button type="button" onClick={() => chooseRun(run)}>
          Play the counterexample
        </button>
      )}
    </div>
  );
}
