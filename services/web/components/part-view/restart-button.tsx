/** The button that brings back the members that do not run. `HostHints` has those that only the host can bring back. */
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { revivableMembersOf, revive } from '../leader/leader.tsx';
import { CommandButton } from '../pictures/picture.tsx';

export function RestartButton({ state }: { readonly state: StateView }) {
  const members = revivableMembersOf(state);
  const [first, second] = members;
  if (first === undefined) return null;
  return (
    <CommandButton commands={members.map(revive)}>
      {second === undefined ? `${first.state === 'paused' ? 'Resume' : 'Restart'} ${first.name}` : 'Restart all'}
    </CommandButton>
  );
}
