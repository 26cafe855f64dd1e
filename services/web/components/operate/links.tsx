/** The dialog that injects a fault into one link or all links: delay, loss or duplication. */

import { useSignal } from '@preact/signals';
import { linkFaultCommand } from '../../data/control/commands.ts';
import { closeDialog, requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { Field, FormDialog } from '../widgets/form-dialog.tsx';
import { Select } from '../widgets/select.tsx';
import { DurationField, FaultFields, Tick } from './fields.tsx';

const faults = {
  delay: { text: 'delay (ms)', initial: 50, min: 0, max: 10_000 },
  lose: { text: 'loss (%)', initial: 20, min: 0, max: 100 },
  duplicate: { text: 'duplication (%)', initial: 20, min: 0, max: 100 },
} as const;

export function LinksDialog() {
  const names = ['all', ...(store.hello.value?.cluster ?? []).map(({ name }) => name)];
  const from = useSignal(store.selected.peek() ?? 'all');
  const to = useSignal('all');
  const isBidirectional = useSignal(true);
  const fault = useSignal<keyof typeof faults>('delay');
  const value = useSignal<number>(faults.delay.initial);
  const duration = useSignal('30s');
  const link =
    from.value === 'all' && to.value === 'all' ? 'all' : `${from.value}${isBidirectional.value ? '/' : ':'}${to.value}`;
  return (
    <FormDialog
      title="Link fault"
      submitLabel="Inject"
      submit={() => requestCommand(linkFaultCommand(fault.value, link, value.value, duration.value))}
      onClose={closeDialog}
    >
      <Field label="Messages from">
        <Select options={names} value={from.value} onChange={(name) => (from.value = name)} />
      </Field>
      <Field label="to">
        <Select options={names} value={to.value} onChange={(name) => (to.value = name)} />
      </Field>
      <Tick label="both directions" isOn={isBidirectional} />
      <FaultFields faults={faults} fault={fault} amount={value} />
      <DurationField duration={duration} />
    </FormDialog>
  );
}
