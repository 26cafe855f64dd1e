/** What the user must type on the host to bring back the nodes that no button can. */
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { listHostHints } from '../../data/control/host-restart.ts';
import { operatorCapabilities } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';

export const HostHints = ({ state }: { readonly state: StateView }) => (
  <>
    {listHostHints(state, store.hello.value, operatorCapabilities.value?.restart).map(({ purpose, command }) => (
      <span key={command} class="host-hint">
        {' '}
        {purpose}: <code>{command}</code>
      </span>
    ))}
  </>
);
