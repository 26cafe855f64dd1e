/** Trouble that lasts for a while: misfortunes drawn from a seed, or those of a scenario, on the cluster as it runs. */
import { useSignal } from '@preact/signals';
import { nemesis, scenario } from '../../control/deeds.ts';
import { send } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { Ask, Field } from '../widgets/ask.tsx';
import { Spell } from './partition.tsx';

/** The first choice: no scenario has a name like it. */
const chance = '';

export function TroubleDialog({ leave }: { readonly leave: () => void }) {
  const chosen = useSignal(chance);
  const seed = useSignal(7);
  const lasts = useSignal('2min');
  const scenarios = store.hello.value?.scenarios ?? [];
  return (
    <Ask
      title="Trouble"
      does="Begin"
      answer={() => void send(chosen.value === chance ? nemesis(seed.value, lasts.value) : scenario(chosen.value))}
      leave={leave}
    >
      <Field label="What">
        <select value={chosen.value} onChange={(event) => (chosen.value = event.currentTarget.value)}>
          <option value={chance}>misfortunes by chance</option>
          {scenarios.map(({ name, title }) => (
            <option key={name} value={name} title={title}>
              {name}
            </option>
          ))}
        </select>
      </Field>
      {chosen.value === chance ? (
        <>
          <Field label="Seed">
            <input
              type="number"
              required
              min="0"
              max="999999999"
              value={seed.value}
              onInput={(event) => (seed.value = event.currentTarget.valueAsNumber)}
            />
          </Field>
          <Field label="For">
            <Spell chosen={lasts.value} choose={(value) => (lasts.value = value)} />
          </Field>
        </>
      ) : (
        <p>{scenarios.find(({ name }) => name === chosen.value)?.title}. What befalls its cluster befalls this one, as it runs now.</p>
      )}
    </Ask>
  );
}
