/** The dialog that injects a fault into one link or all links: delay, loss or duplication. */
import { useSignal } from '@preact/signals';
import { linkFaultCommand } from '../../data/control/commands.ts';
import { requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { Field, FormDialog } from '../widgets/form-dialog.tsx';
import { DurationSelect } from './partition.tsx';

const faults = {
  delay: { text: 'delay (ms)', initial: 50, max: 10_000 },
  lose: { text: 'loss (%)', initial: 20, max: 100 },
  duplicate: { text: 'duplication (%)', initial: 20, max: 100 },
} as const;
type FaultKind = keyof typeof faults;

export function LinksDialog({ onClose }: { readonly onClose: () => void }) {
  const names = ['all', ...(store.hello.value?.cluster ?? []).map(({ name }) => name)];
  const from = useSignal(store.selected.peek() ?? 'all');
  const to = useSignal('all');
  const isBidirectional = useSignal(true);
  const fault = useSignal<FaultKind>('delay');
  const value = useSignal<number>(faults.delay.initial);
  const duration = useSignal('30s');
  const link =
    from.value === 'all' && to.value === 'all' ? 'all' : `${from.value}${isBidirectional.value ? '/' : ':'}${to.value}`;
  const nodeSelect = (chosen: string, choose: (name: string) => void) => (
    <select value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
      {names.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
  return (
    <FormDialog
      title="Link fault"
      submitLabel="Inject"
      submit={() => requestCommand(linkFaultCommand(fault.value, link, value.value, duration.value))}
      onClose={onClose}
    >
      <Field label="Messages from">{nodeSelect(from.value, (name) => (from.value = name))}</Field>
      <Field label="to">{nodeSelect(to.value, (name) => (to.value = name))}</Field>
      <label class="tick">
        <input
          type="checkbox"
          checked={isBidirectional.value}
          onChange={() => (isBidirectional.value = !isBidirectional.value)}
        />
        both directions
      </label>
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
      <Field label="Amount">
        <input
          type="number"
          required
          min="0"
          max={faults[fault.value].max}
          value={value.value}
          onInput={(event) => (value.value = event.currentTarget.valueAsNumber)}
        />
      </Field>
      <Field label="Duration">
        <DurationSelect chosen={duration.value} choose={(value) => (duration.value = value)} />
      </Field>
    </FormDialog>
  );
}
