/**
 * The model checking panel. A separate worker explores every interleaving of a small cluster, and the user can play the
 * shortest counterexample.
 */

import { signal, useSignal } from '@preact/signals';
import { Field } from '../../components/widgets/form-dialog.tsx';
import type { FromWorker } from '../../data/simulation/experiment/messages.ts';
import type { SearchOutcome, SearchRequest } from '../../data/simulation/experiment/search.ts';
import { chooseRun } from '../../data/simulation/source.ts';
import { startWorker } from '../../data/simulation/workers.ts';
import { store } from '../../data/state/model.ts';
import { findAlgorithm } from '../../text/algorithms.ts';

type SearchStatus =
  | { readonly is: 'idle' }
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
  worker.postMessage({ is: 'search', wanted: options });
}

function stopSearch(): void {
  if (searchStatus.value.is === 'searching') searchStatus.value.worker.terminate();
  searchStatus.value = { is: 'idle' };
}

export function ModelCheckPanel() {
  const options = useSignal<SearchRequest>({ name: 'bully', mode: 'classic', nodes: 3, timers: 1, yields: true });
  const set = (changed: Partial<SearchRequest>): void => {
    options.value = { ...options.value, ...changed };
  };
  const { election = [], mutex = [] } = store.hello.value?.choices ?? {};
  const status = searchStatus.value;
  return (
    <details>
      <summary>Model checking</summary>
      <p class="soft">Explores every order of events in a small cluster to find a violation.</p>
      <Field label="Cluster size">
        <select value={options.value.nodes} onChange={({ currentTarget: { value } }) => set({ nodes: +value })}>
          <option value="2">two nodes</option>
          <option value="3">three nodes</option>
        </select>
      </Field>
      <Field label="Algorithm">
        <select
          value={options.value.name}
          onChange={({ currentTarget: { value } }) => set({ name: value as SearchRequest['name'] })}
        >
          {/* Leave out `off`, which is not a lock, and the token ring, which depends on a timer. */}
          {[...election, ...mutex.filter((name) => name !== 'off' && findAlgorithm(name)?.topology !== 'ring')].map(
            (name) => (
              <option key={name}>{name}</option>
            ),
          )}
        </select>
      </Field>
      <Checkbox
        label="Majority votes"
        isOn={options.value.mode === 'safe'}
        set={(on) => set({ mode: on ? 'safe' : 'classic' })}
        isVisible={findAlgorithm(options.value.name)?.safe === true}
      />
      <Checkbox
        label="Inquire and yield"
        isOn={options.value.yields}
        set={(on) => set({ yields: on })}
        isVisible={findAlgorithm(options.value.name)?.topology === 'quorums'}
      />
      <Checkbox
        label="One early timeout"
        isOn={options.value.timers > 0}
        set={(on) => set({ timers: on ? 1 : 0 })}
        isVisible
      />
      <button type="button" onClick={() => (status.is === 'searching' ? stopSearch() : startSearch(options.value))}>
        {status.is === 'searching' ? 'Searching… stop' : 'Search'}
      </button>
      {status.is === 'found' && <Result {...status.found} />}
    </details>
  );
}

interface CheckboxProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly set: (on: boolean) => void;
  readonly isVisible: boolean;
}
const Checkbox = ({ label, isOn, set, isVisible }: CheckboxProps) =>
  isVisible ? (
    <Field label={label}>
      <input type="checkbox" checked={isOn} onChange={({ currentTarget: { checked } }) => set(checked)} />
    </Field>
  ) : null;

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
