/** The list with which a view switches its own algorithm. */

import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { switchCommand } from '../../data/control/commands.ts';
import { requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { useIsWatching } from '../pictures/picture.tsx';

const labels = { clock: 'Clock algorithm', election: 'Election algorithm', mutex: 'Lock algorithm' } as const;

export function AlgorithmChoice({ part }: { readonly part: keyof typeof labels }) {
  const isWatching = useIsWatching();
  const state = store.shown.value;
  if (state?.setup == null) return null;
  const running = state.setup[part] ?? 'off';
  const others = store.hello.value?.choices[part].filter((name) => name !== 'off') ?? [];
  const choose = (list: HTMLSelectElement): void => {
    const chosen = list.value;
    // The list shows what runs, and the switch may yet be refused.
    list.value = running;
    requestCommand(switchCommand({ [part]: chosen }, state));
  };
  return (
    <select
      aria-label={labels[part]}
      value={running}
      disabled={isWatching || running === 'program'}
      onChange={({ currentTarget }) => choose(currentTarget)}
    >
      {(others.includes(running) ? others : [running, ...others]).map((name) => (
        <option key={name} value={name}>
          {titleOf(name)}
        </option>
      ))}
    </select>
  );
}
