/** What is done to one link, or to all: delay, loss, copies. */
import { useSignal } from '@preact/signals';
import { shape } from '../../control/deeds.ts';
import { perform } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { Ask, Field } from '../widgets/ask.tsx';
import { Spell } from './partition.tsx';

const verbs = {
  delay: { text: 'take … ms', usual: 50, most: 10_000 },
  lose: { text: 'get lost, … %', usual: 20, most: 100 },
  duplicate: { text: 'arrive twice, … %', usual: 20, most: 100 },
} as const;
type Verb = keyof typeof verbs;

export function LinksDialog({ leave }: { readonly leave: () => void }) {
  const names = ['all', ...(store.hello.value?.cluster ?? []).map(({ name }) => name)];
  const from = useSignal(store.selected.peek() ?? 'all');
  const to = useSignal('all');
  const both = useSignal(true);
  const verb = useSignal<Verb>('delay');
  const value = useSignal<number>(verbs.delay.usual);
  const lasts = useSignal('30s');
  const link = from.value === 'all' && to.value === 'all' ? 'all' : `${from.value}${both.value ? '/' : ':'}${to.value}`;
  const choice = (chosen: string, choose: (name: string) => void) => (
    <select value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
      {names.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
  return (
    <Ask title="Shape links" does="Do it" answer={() => perform(shape(verb.value, link, value.value, lasts.value))} leave={leave}>
      <Field label="Messages from">{choice(from.value, (name) => (from.value = name))}</Field>
      <Field label="to">{choice(to.value, (name) => (to.value = name))}</Field>
      <label class="tick">
        <input type="checkbox" checked={both.value} onChange={() => (both.value = !both.value)} />
        and back
      </label>
      <Field label="They">
        <select
          value={verb.value}
          onChange={(event) => {
            verb.value = event.currentTarget.value as Verb;
            value.value = verbs[verb.value].usual;
          }}
        >
          {Object.entries(verbs).map(([name, { text }]) => (
            <option key={name} value={name}>
              {text}
            </option>
          ))}
        </select>
      </Field>
      <Field label="How much">
        <input
          type="number"
          required
          min="0"
          max={verbs[verb.value].most}
          value={value.value}
          onInput={(event) => (value.value = event.currentTarget.valueAsNumber)}
        />
      </Field>
      <Field label="For">
        <Spell chosen={lasts.value} choose={(value) => (lasts.value = value)} />
      </Field>
    </Ask>
  );
}
