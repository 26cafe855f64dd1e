/** What runs: a scenario, or a cluster of the viewer's own, and with which algorithms. Every change begins a run anew. */
import type { ComponentChildren } from 'preact';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { recording } from '../../playback/reach.ts';
import type { Experiment } from '../../simulation/experiment/experiment.ts';
import { cruelties, five } from '../../simulation/experiment/presets.ts';
import type { Setup } from '../../simulation/experiment/setup.ts';
import { catalogue, experiment, open, openFile } from '../../simulation/source.ts';
import { store } from '../../state/model.ts';
import { Field } from '../widgets/ask.tsx';

const own = '';
const parts = { election: 'Elections', mode: 'Mode', clock: 'Clocks', mutex: 'Lock' } as const;
type Part = keyof typeof parts;

export function SetUp() {
  const now = experiment.value;
  const { scenario, instead = {} } = now;
  const change = (changed: Partial<Experiment>): void => open({ ...now, ...changed });
  const runs = store.shown.value?.setup;
  return (
    <section aria-label="What runs">
      <div class="cruelties">
        {Object.entries(cruelties).map(([name, of]) => (
          <button
            key={name}
            type="button"
            aria-pressed={recording.value === undefined && JSON.stringify(of) === JSON.stringify(now)}
            onClick={() => open(of)}
          >
            {name}
          </button>
        ))}
      </div>
      <details>
        <summary>{worded(scenario, runs)}</summary>
        <Field label="From a file">
          <input
            type="file"
            accept=".jsonl,.json"
            title="A history that was recorded, or a run that was saved. It can be dropped anywhere on the page, too."
            onChange={({ currentTarget: { files } }) => files?.[0] && void openFile(files[0])}
          />
        </Field>
        <Field label="Runs">
          <select
            value={typeof scenario === 'string' ? scenario : own}
            onChange={({ currentTarget: { value } }) => open({ scenario: value === own ? five : value, edits: [] })}
          >
            <option value={own}>a cluster of your own</option>
            {catalogue.value.map(({ name, title }) => (
              <option key={name} value={name} title={title}>
                {name}
              </option>
            ))}
          </select>
        </Field>
        {typeof scenario === 'object' && <Own setup={scenario} change={(next) => change({ scenario: next })} />}
        {(Object.entries(parts) as [Part, string][]).map(([part, text]) => (
          <Field key={part} label={text}>
            <select
              value={instead[part] ?? runs?.[part] ?? 'off'}
              onChange={({ currentTarget: { value } }) => change({ instead: { ...instead, [part]: value === 'off' ? null : value } })}
            >
              {(store.hello.value?.choices[part] ?? []).map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </Field>
        ))}
        <Field label="Fencing">
          <input
            type="checkbox"
            checked={instead.fencing ?? true}
            onChange={({ currentTarget: { checked } }) => change({ instead: { ...instead, fencing: checked } })}
          />
        </Field>
        <Amount label="Seed" value={now.seed ?? 1} least={0} most={999_999} change={(seed) => change({ seed })} />
      </details>
    </section>
  );
}

/** What runs, in a line. */
function worded(scenario: Experiment['scenario'], runs: StateView['setup'] | undefined): string {
  const name = recording.value ?? (typeof scenario === 'string' ? scenario : 'A cluster of your own');
  return [name, runs?.election, runs?.mutex ?? undefined].filter((part) => part !== undefined).join(', ');
}

const delays = {
  'constant:1ms': 'quick, and all the same',
  'uniform:2ms:8ms': '2 to 8 ms',
  'exponential:20ms': '20 ms in the mean',
  'pareto:10ms:2': 'heavy-tailed',
};

function Own({ setup, change }: { readonly setup: Setup; readonly change: (setup: Setup) => void }): ComponentChildren {
  const { nodes, delay = 'uniform:2ms:8ms', thinkMs, loss = 0 } = setup;
  return (
    <>
      {typeof nodes === 'number' && (
        <Amount label="Members" value={nodes} least={2} most={12} change={(count) => change({ ...setup, nodes: count })} />
      )}
      {typeof nodes === 'number' && (
        <Field label="Clocks are">
          <select value={setup.apart ?? 1} onChange={({ currentTarget: { value } }) => change({ ...setup, apart: +value })}>
            <option value="0">perfect, and all alike</option>
            <option value="1">up to half a second and 90 ppm off</option>
            <option value="2">twice as wrong</option>
          </select>
        </Field>
      )}
      <Field label="Links take">
        <select value={delay} onChange={({ currentTarget: { value } }) => change({ ...setup, delay: value })}>
          {Object.entries(delays).map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      </Field>
      <Amount
        label="and lose, %"
        value={Math.round(loss * 100)}
        least={0}
        most={50}
        change={(percent) => change({ ...setup, loss: percent / 100 })}
      />
      <Amount label="Wants in after, ms" value={thinkMs ?? 1_500} least={50} most={60_000} change={(ms) => change({ ...setup, thinkMs: ms })} />
    </>
  );
}

interface Amounting {
  readonly label: string;
  readonly value: number;
  readonly least: number;
  readonly most: number;
  readonly change: (value: number) => void;
}

const Amount = ({ label, value, least, most, change }: Amounting) => (
  <Field label={label}>
    <input
      type="number"
      min={least}
      max={most}
      value={value}
      onChange={({ currentTarget }) => currentTarget.reportValidity() && change(currentTarget.valueAsNumber)}
    />
  </Field>
);
