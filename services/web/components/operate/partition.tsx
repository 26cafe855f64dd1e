/** The partition dialog, and its button. Each node has a checkbox that moves it to the other side. */

import { useSignal } from '@preact/signals';
import type { ComponentProps } from 'preact';
import { partitionCommand } from '../../data/control/commands.ts';
import { closeDialog, openDialog, requestCommand } from '../../data/control/operator.ts';
import { countLinksBetween, defaultSecondSide } from '../../data/control/sides.ts';
import { isAnyWorking } from '../../data/control/working.ts';
import { store } from '../../data/state/model.ts';
import { FormDialog } from '../widgets/form-dialog.tsx';
import { DurationField, Tick } from './fields.tsx';

export const PartitionButton = (attributes: ComponentProps<'button'>) => (
  <button
    {...attributes}
    type="button"
    onClick={() => (openDialog.value = { kind: 'partition' })}
    aria-busy={isAnyWorking(['partition'])}
  />
);

export function PartitionDialog({ initialSide }: { readonly initialSide: readonly string[] | undefined }) {
  const nodes = store.hello.value?.cluster ?? [];
  const secondSide = useSignal<readonly string[]>(
    initialSide ?? defaultSecondSide(nodes, store.shown.peek()?.leader ?? null),
  );
  const duration = useSignal('30s');
  const oneWay = useSignal(false);
  const sides = [
    nodes.filter(({ name }) => !secondSide.value.includes(name)),
    nodes.filter(({ name }) => secondSide.value.includes(name)),
  ] as const;
  const cutCount = countLinksBetween(...sides);
  const toggle = (name: string): void => {
    secondSide.value = secondSide.value.includes(name)
      ? secondSide.value.filter((one) => one !== name)
      : [...secondSide.value, name];
  };
  const names = sides.map((side) => side.map(({ name }) => name)) as [string[], string[]];
  return (
    <FormDialog
      title="Partition"
      submitLabel={`Cut ${cutCount} ${cutCount === 1 ? 'link' : 'links'}`}
      submit={() =>
        sides[0].length > 0 &&
        sides[1].length > 0 &&
        requestCommand(partitionCommand(names, duration.value, oneWay.value))
      }
      onClose={closeDialog}
    >
      <fieldset class="sides">
        <legend>Select the nodes on one side</legend>
        {nodes.map(({ name }) => (
          <label key={name} class={secondSide.value.includes(name) ? 'other' : ''}>
            <input type="checkbox" checked={secondSide.value.includes(name)} onChange={() => toggle(name)} />
            {name}
          </label>
        ))}
      </fieldset>
      <DurationField duration={duration} />
      <Tick label="One way: drop only messages to the selected nodes" isOn={oneWay} />
    </FormDialog>
  );
}
