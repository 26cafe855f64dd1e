/** Decides whether a button can restart a node, or whether the user must type a command on the host. */
import type { CommandExecutor, HelloFrame, NodeView, StateView } from '../../console/protocol/live-frames.ts';
import { containerCommand } from '../../console/protocol/shell-commands.ts';

/** The nodes that are down although their containers run. A fault ends a moment before its node is up again. */
const downInContainer = new Set<string>();

/**
 * Returns the command if only the host can bring the node back. Without the agent, a node restarts itself, so its
 * container must still run. That is so after a fault of Lockstep's own, and after the failure of a user's program.
 */
export function findHostRestart(
  { faults }: StateView,
  { name, up, failure }: NodeView,
  hello: HelloFrame | undefined,
  executor: CommandExecutor | undefined,
): string | undefined {
  const hasFault = faults.some(({ verb, args }) => (verb === 'kill' || verb === 'pause') && args[0] === name);
  if (up) downInContainer.delete(name);
  else if (hasFault || failure !== undefined) downInContainer.add(name);
  const needsContainer = hello?.world === 'docker' && executor === 'inside';
  if (!needsContainer || up || downInContainer.has(name)) return undefined;
  // The container may be paused, and `docker compose start` would then do nothing.
  return containerCommand(hello.orchestrator, 'restart', name);
}
