/** Decides whether a button can restart a node, or whether the user must type a command on the host. */
import type { NodeView, StateView } from '../../console/protocol/live-frames.ts';
import { store } from '../state/model.ts';
import { shellCommandFor } from '../text/commands.ts';
import { operatorCapabilities } from './operator.ts';

/** The nodes that are down although their containers run. A fault ends a moment before its node is up again. */
const downInContainer = new Set<string>();

/**
 * Returns the command if only the host can bring the node back. Without the agent, a node restarts itself, so its
 * container must still run. That is so after a fault of Lockstep's own, and after the failure of a user's program.
 */
export function findHostRestart({ faults }: StateView, { name, up, failure }: NodeView): string | undefined {
  const hasFault = faults.some(({ verb, args }) => (verb === 'kill' || verb === 'pause') && args[0] === name);
  if (up) downInContainer.delete(name);
  else if (hasFault || failure !== undefined) downInContainer.add(name);
  const hello = store.hello.value;
  const needsContainer = hello?.world === 'docker' && operatorCapabilities.value?.restart === 'inside';
  return needsContainer && !up && !downInContainer.has(name) ? shellCommandFor(hello, 'restart', name) : undefined;
}
