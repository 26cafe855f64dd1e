/**
 * The name of a simulated run, and the form that sets its cluster and its algorithms. Every change
 * restarts the run.
 */

import type { ComponentChildren } from 'preact';
import { Checkbox, Field } from '../../components/widgets/form-dialog.tsx';
import { Select } from '../../components/widgets/select.tsx';
import { recording } from '../../data/playback/run-progress.ts';
import type { CustomCluster } from '../../data/simulation/experiment/custom-cluster.ts';
import type { Experiment } from '../../data/simulation/experiment/experiment.ts';
import { isFileScenario } from '../../data/simulation/experiment/file-scenario.ts';
import { homeScenarios } from '../../data/simulation/experiment/home.ts';
import { experiment, isScenarioListOpen, openFile, openRun } from '../../data/simulation/source.ts';
import { store } from '../../data/state/model.ts';
import { scenarioTopics } from './built-in.ts';

const settingLabels = { election: 'Elections', mode: 'Mode', clock: 'Clocks', mutex: 'Lock' } as const;
type Setting = keyof typeof settingLabels;

export const hasLock = (): boolean => store.shown.value?.mutex !== null;

export function SetUp() {
  const { name, title } =
    recording.value === undefined ? describeScenario(experiment.value.scenario) : { name: recording.value, title: '' };
  return (
    <section aria-label="Set-up">
      <h3>
        {name}
        <button type="button" class="switches-list" onClick={() => (isScenarioListOpen.value = true)}>
          All scenarios
        </button>
      </h3>
      {title && <p>{title}</p>}
      <details>
        <summary>Settings</summary>
        <FileField />
        {recording.value === undefined && <Settings />}
      </details>
    </section>
  );
}

/** A recording has none, because it cannot run again. */
function Settings() {
  const current = experiment.value;
  const { scenario, instead = {} } = current;
  const change = (changed: Partial<Experiment>): void => openRun({ ...current, ...changed });
  const running = store.shown.value?.setup;
  const { seed = 1, fencing = true } = store.hello.value?.simulated ?? {};
  return (
    <>
      {typeof scenario === 'object' && !isFileScenario(scenario) && (
        <CustomClusterFields setup={scenario} change={(next) => change({ scenario: { ...scenario, ...next } })} />
      )}
      {(Object.entries(settingLabels) as [Setting, string][]).map(([setting, text]) => (
        <Field key={setting} label={text}>
          <Select
            options={store.hello.value?.choices[setting] ?? []}
            value={instead[setting] ?? running?.[setting] ?? 'off'}
            onChange={(value) => change({ instead: { ...instead, [setting]: value === 'off' ? null : value } })}
          />
        </Field>
      ))}
      {hasLock() && (
        <Checkbox
          label="Fencing"
          isOn={instead.fencing ?? fencing}
          set={(isOn) => change({ instead: { ...instead, fencing: isOn } })}
        />
      )}
      <NumberField
        label="Seed"
        value={current.seed ?? seed}
        min={0}
        max={999_999}
        change={(next) => change({ seed: next })}
      />
    </>
  );
}

function describeScenario(scenario: Experiment['scenario']): { readonly name: string; readonly title: string } {
  const unnamed = { name: 'A cluster of your own', title: '' };
  if (typeof scenario === 'string') {
    const builtIn = [...homeScenarios, ...scenarioTopics.flatMap(({ scenarios }) => scenarios)];
    return builtIn.find(({ name }) => name === scenario) ?? unnamed;
  }
  if (isFileScenario(scenario)) return scenario.parsed?.scenario ?? unnamed;
  return unnamed;
}

export const FileField = () => (
  <Field label="Open a file">
    <input
      type="file"
      accept=".jsonl,.json,.yaml,.yml"
      title="A scenario file, a recorded history or a saved run. You can also drop the file anywhere on the page."
      // Choosing the same file again, after an edit, must count as a change.
      onClick={({ currentTarget }) => (currentTarget.value = '')}
      onChange={({ currentTarget: { files } }) => files?.[0] && void openFile(files[0])}
    />
  </Field>
);

const clockErrors = ['none', 'up to 0.5 s and 90 ppm', 'up to 1 s and 180 ppm'];
const delays = {
  'constant:1ms': 'constant 1 ms',
  'uniform:2ms:8ms': '2 to 8 ms',
  'exponential:20ms': '20 ms on average',
  'pareto:10ms:2': 'heavy-tailed',
};

function CustomClusterFields({
  setup,
  change,
}: {
  readonly setup: CustomCluster;
  readonly change: (changed: Partial<CustomCluster>) => void;
}): ComponentChildren {
  const { nodes, apart = 1, delay = 'uniform:2ms:8ms', thinkMs, loss = 0 } = setup;
  return (
    <>
      {typeof nodes === 'number' && (
        <NumberField label="Members" value={nodes} min={2} max={12} change={(count) => change({ nodes: count })} />
      )}
      {typeof nodes === 'number' && (
        <Field label="Clock error">
          <Select options={[...clockErrors.entries()]} value={apart} onChange={(value) => change({ apart: value })} />
        </Field>
      )}
      <Field label="Link delay">
        <Select options={Object.entries(delays)} value={delay} onChange={(value) => change({ delay: value })} />
      </Field>
      <NumberField
        label="Message loss, %"
        value={Math.round(loss * 100)}
        min={0}
        max={50}
        change={(percent) => change({ loss: percent / 100 })}
      />
      {hasLock() && (
        <NumberField
          label="Think time, ms"
          value={thinkMs ?? 1_500}
          min={50}
          max={60_000}
          change={(ms) => change({ thinkMs: ms })}
        />
      )}
    </>
  );
}

interface NumberFieldProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly change: (value: number) => void;
}

const NumberField = ({ label, value, min, max, change }: NumberFieldProps) => (
  <Field label={label}>
    <input
      type="number"
      min={min}
      max={max}
      value={value}
      onChange={({ currentTarget }) => currentTarget.reportValidity() && change(currentTarget.valueAsNumber)}
    />
  </Field>
);
