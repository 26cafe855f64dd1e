/** The fields that the operator's dialogs share. Each edits a signal. */
import type { Signal } from '@preact/signals';
import { faultDurations } from '../../data/control/commands.ts';
import { Field } from '../widgets/form-dialog.tsx';
import { Select } from '../widgets/select.tsx';

export const DurationField = ({ duration }: { readonly duration: Signal<string> }) => (
  <Field label="Duration">
    <Select options={faultDurations} value={duration.value} onChange={(value) => (duration.value = value)} />
  </Field>
);

export const Tick = ({ label, isOn }: { readonly label: string; readonly isOn: Signal<boolean> }) => (
  <label class="tick">
    <input type="checkbox" checked={isOn.value} onChange={() => (isOn.value = !isOn.value)} />
    {label}
  </label>
);

type Range = { readonly min: number; readonly max: number };

export const AmountField = ({ label, amount, min, max }: Range & { label: string; amount: Signal<number> }) => (
  <Field label={label}>
    <input
      type="number"
      required
      min={min}
      max={max}
      value={amount.value}
      onInput={(event) => (amount.value = event.currentTarget.valueAsNumber)}
    />
  </Field>
);

interface FaultProps<Kind extends string> {
  readonly faults: Readonly<Record<Kind, Range & { readonly text: string; readonly initial: number }>>;
  readonly fault: Signal<Kind>;
  readonly amount: Signal<number>;
}

/** The kind of a fault, and its amount if it has one. */
export function FaultFields<Kind extends string>({ faults, fault, amount }: FaultProps<Kind>) {
  const { min, max } = faults[fault.value];
  const options = (Object.keys(faults) as Kind[]).map((kind) => [kind, faults[kind].text] as const);
  const choose = (kind: Kind): void => {
    fault.value = kind;
    amount.value = faults[kind].initial;
  };
  return (
    <>
      <Field label="Fault">
        <Select options={options} value={fault.value} onChange={choose} />
      </Field>
      {max > min && <AmountField label="Amount" amount={amount} min={min} max={max} />}
    </>
  );
}
