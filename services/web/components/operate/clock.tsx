/**
 * The dialog that injects a fault into a node's raw clock: a step, a drift or a freeze. The algorithms are not
 * notified.
 */

import { useSignal } from '@preact/signals';
import { driftCommand, freezeCommand, stepCommand } from '../../data/control/commands.ts';
import { closeDialog, requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { FormDialog } from '../widgets/form-dialog.tsx';
import { FaultFields } from './fields.tsx';

const faults = {
  step: { text: 'step (ms)', initial: 500, min: -3_600_000, max: 3_600_000 },
  drift: { text: 'drift (ppm)', initial: 30_000, min: -100_000, max: 100_000 },
  freeze: { text: 'freeze', initial: 0, min: 0, max: 0 },
} as const;

export function ClockDialog({ node }: { readonly node: string }) {
  const fault = useSignal<keyof typeof faults>('step');
  const value = useSignal<number>(faults.step.initial);
  function inject(): void {
    const state = store.shown.peek();
    const view = state?.nodes.find(({ name }) => name === node);
    if (fault.value === 'freeze') requestCommand(freezeCommand(node));
    else if (fault.value === 'step') requestCommand(stepCommand(node, value.value, state));
    else if (view !== undefined) requestCommand(driftCommand(view, value.value));
  }
  return (
    <FormDialog title={`Clock fault on ${node}`} submitLabel="Inject" submit={inject} onClose={closeDialog}>
      <FaultFields faults={faults} fault={fault} amount={value} />
    </FormDialog>
  );
}
