/** What is done to the raw clock of one node: it jumps, drifts, or stands still. No algorithm is told. */
import { useSignal } from '@preact/signals';
import { type Deed, drift, freeze, step } from '../../control/deeds.ts';
import { perform } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { Ask, Field } from '../widgets/ask.tsx';

const faults = {
  step: { text: 'jumps by … ms', usual: 500, most: 3_600_000 },
  drift: { text: 'gains … millionths', usual: 1_200, most: 100_000 },
  freeze: { text: 'stands still', usual: 0, most: 0 },
} as const;
type Fault = keyof typeof faults;

export function ClockDialog({ node, leave }: { readonly node: string; readonly leave: () => void }) {
  const fault = useSignal<Fault>('step');
  const value = useSignal<number>(faults.step.usual);
  const { most } = faults[fault.value];
  function deed(): Deed | undefined {
    const view = store.shown.peek()?.nodes.find(({ name }) => name === node);
    if (fault.value === 'freeze') return freeze(node);
    if (fault.value === 'step') return step(node, value.value);
    return view && drift(view, value.value);
  }
  return (
    <Ask
      title={`The raw clock of ${node}`}
      does="Do it"
      answer={() => {
        const done = deed();
        if (done !== undefined) perform(done);
      }}
      leave={leave}
    >
      <Field label="It">
        <select
          value={fault.value}
          onChange={(event) => {
            fault.value = event.currentTarget.value as Fault;
            value.value = faults[fault.value].usual;
          }}
        >
          {Object.entries(faults).map(([name, { text }]) => (
            <option key={name} value={name}>
              {text}
            </option>
          ))}
        </select>
      </Field>
      {most > 0 && (
        <Field label="How much">
          <input
            type="number"
            required
            min={-most}
            max={most}
            value={value.value}
            onInput={(event) => (value.value = event.currentTarget.valueAsNumber)}
          />
        </Field>
      )}
    </Ask>
  );
}
