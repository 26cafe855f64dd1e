/** The button that brings back the members that do not run. */
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { hostRestartOf, revive } from '../overview/leader.tsx';
import { CommandButton } from '../overview/picture.tsx';

export function RestartButton({ state }: { readonly state: StateView }) {
  const absent = state.nodes.filter((node) => node.role === 'member' && !node.up && node.state !== 'starting');
  const restartable = absent.filter((node) => hostRestartOf(state, node) === undefined);
  const [first, second] = restartable;
  if (first === undefined) {
    const [command] = absent.map((node) => hostRestartOf(state, node));
    return command === undefined ? null : (
      <p>
        To bring it back: <code>{command}</code>
      </p>
    );
  }
  return (
    <CommandButton commands={restartable.map(revive)}>
      {second === undefined ? `${first.state === 'paused' ? 'Resume' : 'Restart'} ${first.name}` : 'Restart all'}
    </CommandButton>
  );
}
