/** Search: looks at every interleaving of a small cluster, in a worker of its own, and plays the shortest way to a violation. */

import { signal, useSignal } from '@preact/signals';
import type { FromWorker } from '../../simulation/experiment/messages.ts';
import type { Found, Wanted } from '../../simulation/experiment/search.ts';
import { open } from '../../simulation/source.ts';
import { startWorker } from '../../simulation/workers.ts';
import { store } from '../../state/model.ts';
import { algorithm } from '../../text/algorithms.ts';
import { Field } from '../widgets/ask.tsx';

type Looked = { readonly is: 'idle' } | { readonly is: 'searching'; readonly worker: Worker } | { readonly is: 'found'; readonly found: Found };
const looked = signal<Looked>({ is: 'idle' });

function begin(wanted: Wanted): void {
  stop();
  const worker = startWorker();
  looked.value = { is: 'searching', worker };
  worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
    if (data.is !== 'searched') return;
    worker.terminate();
    looked.value = { is: 'found', found: data.found };
  };
  worker.postMessage({ is: 'search', wanted });
}

function stop(): void {
  if (looked.value.is === 'searching') looked.value.worker.terminate();
  looked.value = { is: 'idle' };
}

export function Search() {
  const wanted = useSignal<Wanted>({ name: 'bully', mode: 'classic', nodes: 3, timers: 1, yields: true });
  const set = (changed: Partial<Wanted>): void => {
    wanted.value = { ...wanted.value, ...changed };
  };
  const { election = [], mutex = [] } = store.hello.value?.choices ?? {};
  const now = looked.value;
  return (
    <details>
      <summary>Search for what can go wrong</summary>
      <p class="soft">Looks at every order in which things can happen among a few processes.</p>
      <Field label="Among">
        <select value={wanted.value.nodes} onChange={({ currentTarget: { value } }) => set({ nodes: +value })}>
          <option value="2">two processes</option>
          <option value="3">three processes</option>
        </select>
      </Field>
      <Field label="That run">
        <select value={wanted.value.name} onChange={({ currentTarget: { value } }) => set({ name: value as Wanted['name'] })}>
          {/* A token that goes round rests on a timer, and off is no lock. */}
          {[...election, ...mutex.filter((name) => name !== 'off' && algorithm(name)?.topology !== 'ring')].map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </Field>
      <Ticked
        label="By votes"
        isOn={wanted.value.mode === 'safe'}
        set={(on) => set({ mode: on ? 'safe' : 'classic' })}
        when={algorithm(wanted.value.name)?.safe === true}
      />
      <Ticked
        label="Grants asked back"
        isOn={wanted.value.yields}
        set={(on) => set({ yields: on })}
        when={algorithm(wanted.value.name)?.topology === 'quorums'}
      />
      <Ticked label="A time-out too early" isOn={wanted.value.timers > 0} set={(on) => set({ timers: on ? 1 : 0 })} when />
      <button type="button" onClick={() => (now.is === 'searching' ? stop() : begin(wanted.value))}>
        {now.is === 'searching' ? 'Searching… stop' : 'Search'}
      </button>
      {now.is === 'found' && <Result {...now.found} />}
    </details>
  );
}

interface Tick {
  readonly label: string;
  readonly isOn: boolean;
  readonly set: (on: boolean) => void;
  readonly when: boolean;
}
const Ticked = ({ label, isOn, set, when }: Tick) =>
  when ? (
    <Field label={label}>
      <input type="checkbox" checked={isOn} onChange={({ currentTarget: { checked } }) => set(checked)} />
    </Field>
  ) : null;

function Result({ states, complete, violation, run }: Found) {
  if (violation === null)
    return (
      <p role="status" class="good">
        {states} states, {complete ? 'and nothing wrong in any of them' : 'and nothing wrong so far: there are more than anybody waits for here'}.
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
        <button type="button" onClick={() => open(run)}>
          Play it
        </button>
      )}
    </div>
  );
}
