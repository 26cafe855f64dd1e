/**
 * The dialog that injects a fault into a node's raw clock: a step, a drift or a freeze. The algorithms are not
 * notified.
 */
import { untracked, useSignal } from '@preact/signals';
import { driftCommand, freezeCommand, type OperatorCommand, stepCommand } from '../../data/control/commands.ts';
import { requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { Field, FormDialog } from '../widgets/form-dialog.tsx';

const faults = {
  step: { text: 'step (ms)', initial: 500, limit: 3_600_000 },
  drift: { text: 'drift (ppm)', initial: 1_200, limit: 100_000 },
  freeze: { text: 'freeze', initial: 0, limit: 0 },
} as const;
type FaultKind = keyof typeof faults;

export function ClockDialog({ node, onClose }: { readonly node: string; readonly onClose: () => void }) {
  const fault = useSignal<FaultKind>('step');
  const value = useSignal<number>(faults.step.initial);
  const { limit } = faults[fault.value];
  function buildCommand(): OperatorCommand | undefined {
    const view = untracked(store.stateToActOn)?.nodes.find(({ name }) => name === node);
    if (fault.value === 'freeze') return freezeCommand(node);
    if (fault.value === 'step') return stepCommand(node, value.value, untracked(store.stateToActOn));
    return view && driftCommand(view, value.value);
  }
  return (
    <FormDialog
      title={`Clock fault on ${node}`}
      submitLabel="Inject"
      submit={() => {
        const command = buildCommand();
        if (command !== undefined) requestCommand(command);
      }}
      onClose={onClose}
    >
      <Field label="Fault">
        <select
          value={fault.value}
          onChange={(event) => {
            fault.value = event.currentTarget.value as FaultKind;
            value.value = faults[fault.value].initial;
          }}
        >
          {Object.entries(faults).map(([name, { text }]) => (
            <option key={name} value={name}>
              {text}
            </option>
          ))}
        </select>
      </Field>
      {limit > 0 && (
        <Field label="Amount">
          <input
            type="number"
            required
            min={-limit}
            max={limit}
            value={value.value}
            onInput={(event) => (value.value = event.currentTarget.valueAsNumber)}
          />
        </Field>
      )}
    </FormDialog>
  );
}
