/** Decides whether a button can restart a node, or whether the user must type a command on the host. */
import { isSilent } from '../../../../shared/core/node-state.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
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

export interface HostHint {
  /** Such as `To restart sols and master`. */
  readonly purpose: string;
  readonly command: string;
}

/** One hint for all nodes that the host must restart, and one for all that it may have paused. */
export function listHostHints(
  state: Pick<StateView, 'faults' | 'nodes'>,
  hello: HelloFrame | undefined,
  executor: CommandExecutor | undefined,
): readonly HostHint[] {
  const nodes = state.nodes.filter((node) => findHostRestart(state, node, hello, executor) !== undefined);
  const groups = Map.groupBy(nodes, (node) => (isSilent(node.state) ? 'resume' : 'restart'));
  return [...groups].map(([verb, group]) => {
    const names = group.map(({ name }) => name);
    const purpose = `${verb === 'resume' ? 'If you paused' : 'To restart'} ${formatAll(names)}`;
    const orchestrator = hello?.orchestrator;
    if (orchestrator === undefined) return { purpose, command: containerCommand(undefined, verb, names.join(' ')) };
    // The commands of Swarm and Kubernetes are long, and take only one node.
    const [first = ''] = names;
    return {
      purpose: names.length === 1 ? purpose : `${purpose}, begin with ${first}`,
      command: containerCommand(orchestrator, verb, first),
    };
  });
}
