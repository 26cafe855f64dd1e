/** A partition as two lists: each node stands on one side, and a key or a click sends it to the other. */
import { useSignal } from '@preact/signals';
import { partition, spells } from '../../control/deeds.ts';
import { perform } from '../../control/operator.ts';
import { firstSplit, linksBetween } from '../../control/sides.ts';
import { store } from '../../state/model.ts';
import { Ask, Field } from '../widgets/ask.tsx';

export function PartitionDialog({ beyond, leave }: { readonly beyond?: readonly string[] | undefined; readonly leave: () => void }) {
  const nodes = store.hello.value?.cluster ?? [];
  const other = useSignal<readonly string[]>(beyond ?? firstSplit(nodes, store.shown.peek()?.leader ?? null));
  const lasts = useSignal('30s');
  const oneWay = useSignal(false);
  const sides = [nodes.filter(({ name }) => !other.value.includes(name)), nodes.filter(({ name }) => other.value.includes(name))] as const;
  const cut = linksBetween(...sides);
  const toggle = (name: string): void => {
    other.value = other.value.includes(name) ? other.value.filter((one) => one !== name) : [...other.value, name];
  };
  const names = sides.map((side) => side.map(({ name }) => name)) as [string[], string[]];
  return (
    <Ask
      title="Partition"
      does={`Cut ${cut} ${cut === 1 ? 'link' : 'links'}`}
      answer={() => sides[0].length > 0 && sides[1].length > 0 && perform(partition(names, lasts.value, oneWay.value))}
      leave={leave}
    >
      <fieldset class="sides">
        <legend>Ticked: on the other side</legend>
        {nodes.map(({ name }) => (
          <label key={name} class={other.value.includes(name) ? 'other' : ''}>
            <input type="checkbox" checked={other.value.includes(name)} onChange={() => toggle(name)} />
            {name}
          </label>
        ))}
      </fieldset>
      <Field label="For">
        <Spell chosen={lasts.value} choose={(value) => (lasts.value = value)} />
      </Field>
      <label class="tick">
        <input type="checkbox" checked={oneWay.value} onChange={() => (oneWay.value = !oneWay.value)} />
        One way: only what the left says to the right is cut
      </label>
    </Ask>
  );
}

export const Spell = ({ chosen, choose }: { readonly chosen: string; readonly choose: (lasts: string) => void }) => (
  <select value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
    {spells.map(({ value, text }) => (
      <option key={value} value={value}>
        {text}
      </option>
    ))}
  </select>
);
