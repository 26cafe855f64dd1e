/** What the cluster runs, to be switched while it runs: the leader tells everybody. */
import { useSignal } from '@preact/signals';
import { change } from '../../control/deeds.ts';
import { send } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { Ask, Field } from '../widgets/ask.tsx';

const parts = { election: 'Elections', mode: 'Mode', clock: 'Clocks', discipline: 'Run by', mutex: 'Lock' } as const;
type Part = keyof typeof parts;

export function AlgorithmsDialog({ leave }: { readonly leave: () => void }) {
  const state = store.shown.peek();
  const runs = (part: Part): string => state?.setup?.[part] ?? 'off';
  const chosen = useSignal<Readonly<Partial<Record<Part, string>>>>({});
  const changed = Object.fromEntries(Object.entries(chosen.value).filter(([part, name]) => name !== runs(part as Part)));
  return (
    <Ask
      title="What every node runs"
      does="Switch"
      // That is the question which a change of everybody's algorithm asks for.
      answer={() => state !== undefined && Object.keys(changed).length > 0 && void send(change(changed, state))}
      leave={leave}
    >
      {(Object.entries(parts) as [Part, string][]).map(([part, text]) => (
        <Field key={part} label={text}>
          <select
            value={chosen.value[part] ?? runs(part)}
            onChange={(event) => (chosen.value = { ...chosen.value, [part]: event.currentTarget.value })}
          >
            {(store.hello.value?.choices[part] ?? []).map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </Field>
      ))}
    </Ask>
  );
}
