/** The dialog that switches the algorithms of a running cluster. The leader sends the change to all nodes. */

import { useSignal } from '@preact/signals';
import { programPartsOf } from '../../../../shared/core/program.ts';
import { switchCommand } from '../../data/control/commands.ts';
import { closeDialog, requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { Field, FormDialog } from '../widgets/form-dialog.tsx';
import { Select } from '../widgets/select.tsx';

const settingLabels = {
  election: 'Elections',
  mode: 'Mode',
  clock: 'Clocks',
  discipline: 'Discipline',
  mutex: 'Lock',
} as const;
type Setting = keyof typeof settingLabels;

export function AlgorithmsDialog() {
  const state = store.shown.peek();
  const currentValue = (setting: Setting): string => state?.setup?.[setting] ?? 'off';
  const chosen = useSignal<Readonly<Partial<Record<Setting, string>>>>({});
  const changed = Object.fromEntries(
    Object.entries(chosen.value).filter(([setting, name]) => name !== currentValue(setting as Setting)),
  );
  const [programPart] = programPartsOf(state?.setup ?? null);
  const isFixed = (setting: Setting): boolean =>
    setting === programPart || (setting === 'mode' && programPart === 'election');
  return (
    <FormDialog
      title="Algorithms for all nodes"
      submitLabel="Switch"
      submit={() =>
        state !== undefined && Object.keys(changed).length > 0 && requestCommand(switchCommand(changed, state))
      }
      onClose={closeDialog}
    >
      {(Object.entries(settingLabels) as [Setting, string][]).map(([setting, text]) => (
        <Field key={setting} label={text}>
          <Select
            disabled={isFixed(setting)}
            options={isFixed(setting) ? [currentValue(setting)] : (store.hello.value?.choices[setting] ?? [])}
            value={chosen.value[setting] ?? currentValue(setting)}
            onChange={(name) => (chosen.value = { ...chosen.value, [setting]: name })}
          />
        </Field>
      ))}
      <p class="soft">
        In safe mode, a leader needs a majority. The discipline turns readings into a correction: “offset” corrects only
        the time, as in a textbook. The others also estimate the drift and correct the clock’s rate.
      </p>
      {programPart !== undefined && (
        <p class="soft">
          Your own program is the {programPart} algorithm. To change that, restart the cluster without the program.
        </p>
      )}
    </FormDialog>
  );
}
