/**
 * Shared code of the commands that act on a running cluster. It puts the cluster's name into every result and error.
 */
import { findNode, foldName, listChoices } from '../../../shared/core/text/names.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { leadersOf } from '../../../shared/monitor/frames/leaders.ts';
import type { NodeView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { describeSplitBrain } from '../../../shared/monitor/sentences/alerts.ts';
import { Failure, usageFailure } from '../../common/cli/failure.ts';
import { type ConsoleEndpoint, sendCommand } from '../client/console-client.ts';
import type { RunningCluster } from '../client/find.ts';
import { type LiveFlags, openCluster } from '../client/open.ts';

/** The result of a command: `fields` for `--json`, and `text` for the terminal. */
export interface CommandOutput {
  readonly fields: object;
  readonly text: string;
}

/**
 * Finds the cluster, runs `action` on it and prints the result. `logProgress` prints a line while the action is still
 * running.
 */
export async function runOnCluster(
  { json, ...selection }: LiveFlags,
  action: (cluster: RunningCluster, logProgress: (line: string) => void) => Promise<CommandOutput>,
): Promise<void> {
  const cluster = await openCluster(selection);
  // The console's `world` is `docker` for containers of any kind.
  const world = cluster.runtime === 'kubernetes' ? 'docker' : cluster.runtime;
  const clusterLabel = `(${cluster.runtime}, ${cluster.name})`;
  try {
    const { fields, text } = await action(cluster, json === true ? () => undefined : (line) => console.log(line));
    console.log(
      json === true ? JSON.stringify({ ok: true, ...fields, world, cluster: cluster.name }) : `${text} ${clusterLabel}`,
    );
  } catch (error) {
    if (!(error instanceof Failure) || cluster.isOnlyCluster === true) throw error;
    throw new Failure(`${error.message} ${clusterLabel}`, error.exitCode);
  }
}

/** Sends a command to the console. Throws a `Failure` if the console rejects it. */
export async function executeCommand(
  endpoint: ConsoleEndpoint,
  commandName: string,
  args: readonly string[],
): Promise<Result> {
  const result = await sendCommand(endpoint, { id: crypto.randomUUID(), verb: commandName, args });
  const { ok, error = `${commandName} ${args.join(' ')} failed`, isUsageError } = result;
  if (!ok) throw isUsageError === true ? usageFailure(error) : new Failure(error);
  return result;
}

/**
 * Returns the node with this name or id, among those of `role` if one is given. Throws a usage error if there is none.
 * The name may be `leader`, as for `replaceLeader`.
 */
export function requireNodeView(
  { nodes }: Pick<StateView, 'nodes'>,
  nameOrId: string,
  role?: NodeView['role'],
): NodeView {
  const candidates = nodes.filter((node) => role === undefined || node.role === role);
  const found = findNode(candidates, replaceLeader({ nodes }, nameOrId));
  if (found === undefined)
    throw usageFailure(
      `there is no ${role ?? 'node'} ${nameOrId}: use one of ${candidates.map(({ name }) => name).join(', ')}`,
    );
  return found;
}

export const isLeaderWord = (text: string): boolean => foldName(text) === 'leader';

/**
 * Replaces the word `leader` by the name of the present leader, also inside a link such as `leader:kmc`. A node that is
 * named `leader` keeps its name. Throws a `Failure` if the word is used while no node leads, or several do.
 */
export const replaceLeader = (state: Pick<StateView, 'nodes'>, text: string): string =>
  text.replace(/[^\s,/:>]+/g, (word) =>
    isLeaderWord(word) && findNode(state.nodes, word) === undefined ? requireOneLeader(state) : word,
  );

function requireOneLeader(state: Pick<StateView, 'nodes'>): string {
  const names = leadersOf(state).map(({ name }) => name);
  const [name] = names;
  if (name === undefined)
    throw new Failure('there is no leader at the moment: wait for an election and repeat the command, or name a node');
  if (names.length > 1)
    throw new Failure(`there are ${describeSplitBrain(state)}; write ${listChoices(names)} instead of leader`);
  return name;
}
