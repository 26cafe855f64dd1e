/**
 * The dialog that injects a series of faults into the running cluster: random faults from a seed (the nemesis), or the
 * faults of a scenario.
 */

import { useSignal } from '@preact/signals';
import { nemesisCommand, scenarioCommand } from '../../data/control/commands.ts';
import { closeDialog, sendCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { Field, FormDialog } from '../widgets/form-dialog.tsx';
import { AmountField, DurationField } from './fields.tsx';

/** The value of the "random faults" option. No scenario has an empty name. */
const randomOption = '';

export function NemesisDialog() {
  const chosen = useSignal(randomOption);
  const seed = useSignal(7);
  const duration = useSignal('2min');
  const scenarios = store.hello.value?.scenarios ?? [];
  return (
    <FormDialog
      title="Nemesis: inject a series of faults"
      submitLabel="Start"
      submit={() =>
        void sendCommand(
          chosen.value === randomOption ? nemesisCommand(seed.value, duration.value) : scenarioCommand(chosen.value),
        )
      }
      onClose={closeDialog}
    >
      <Field label="Faults">
        <select value={chosen.value} onChange={(event) => (chosen.value = event.currentTarget.value)}>
          <option value={randomOption}>random faults</option>
          {scenarios.map(({ name, title }) => (
            <option key={name} value={name} title={title}>
              {name}
            </option>
          ))}
        </select>
      </Field>
      {chosen.value === randomOption ? (
        <>
          <AmountField label="Seed" amount={seed} min={0} max={999_999_999} />
          <DurationField duration={duration} />
        </>
      ) : (
        <p>
          {scenarios.find(({ name }) => name === chosen.value)?.title}. The scenario’s faults are injected into the
          running cluster.
        </p>
      )}
    </FormDialog>
  );
}
