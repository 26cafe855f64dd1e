/** Decides whether a button can restart a node, or whether the user must type a command on the host. */
import { isSilent } from '../../../../shared/core/node-state.ts';
import type {
  CommandExecutor,
  HelloFrame,
  NodeView,
  StateView,
} from '../../../../shared/monitor/frames/live-frames.ts';
import { containerCommand } from '../../../../shared/monitor/frames/shell-commands.ts';

/**
 * Returns the command if only the host can bring the node back. Without the agent, a node restarts itself, so its
 * container must still run. That is so after a fault of Lockstep's own, and after the failure of a user's program.
 */
export function findHostRestart(
  { faults }: Pick<StateView, 'faults'>,
  { name, state, failure }: NodeView,
  hello: HelloFrame | undefined,
  executor: CommandExecutor | undefined,
): string | undefined {
  if (hello?.world !== 'docker' || executor !== 'inside') return undefined;
  const hasFault = faults.some(({ verb, args }) => (verb === 'kill' || verb === 'pause') && args[0] === name);
  if (hasFault || failure !== undefined) return undefined;
  if (isSilent(state)) return containerCommand(hello.orchestrator, 'resume', name);
  return state === 'down' ? containerCommand(hello.orchestrator, 'restart', name) : undefined;
}
