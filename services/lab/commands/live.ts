/**
 * What verbs on a running cluster have in common: how they are told which one, and that every answer, good or bad, names the
 * cluster that it is about.
 */
import { randomUUID } from 'node:crypto';
import type { Command } from 'commander';
import { findNode } from '../../../shared/scenario/command-parser.ts';
import type { Result } from '../../console/control/outside.ts';
import type { NodeView, StateView } from '../../console/protocol/live-frames.ts';
import { type Place, sendCommand } from '../client/console-client.ts';
import { type Cluster, findCluster } from '../client/find.ts';
import { Failure, misused } from '../failure.ts';

export interface LiveFlags {
  readonly project?: string | undefined;
  readonly json?: boolean | undefined;
}

/** What a verb did, for programs and for people. */
export interface Done {
  readonly said: object;
  readonly text: string;
}

export const live = (command: Command): Command =>
  command
    .option('--project <name>', 'containers of this Compose project, whichever folder started it (default: what this folder started)')
    .option('--json', 'print one JSON object');

/** `meanwhile` takes a line that a person should read before all is done. */
export async function onCluster(
  { project, json }: LiveFlags,
  does: (cluster: Cluster, meanwhile: (line: string) => void) => Promise<Done>,
): Promise<void> {
  const cluster = findCluster(project);
  const where = `(${cluster.world}, ${cluster.name})`;
  try {
    const { said, text } = await does(cluster, json === true ? () => undefined : (line) => console.log(line));
    console.log(json === true ? JSON.stringify({ ok: true, ...said, world: cluster.world, cluster: cluster.name }) : `${text} ${where}`);
  } catch (error) {
    throw error instanceof Failure ? new Failure(`${error.message} ${where}`, error.exitCode) : error;
  }
}

/** Tells the cluster through its control room; throws what it answers instead of doing it. */
export async function order(place: Place, verb: string, args: readonly string[]): Promise<Result> {
  const result = await sendCommand(place, { id: randomUUID(), verb, args });
  const { ok, error = `${verb} ${args.join(' ')} failed`, isMisuse } = result;
  if (!ok) throw isMisuse === true ? misused(error) : new Failure(error);
  return result;
}

/** The node of that name or id, among those of `role` if one is given. */
export function nodeNamed({ nodes }: Pick<StateView, 'nodes'>, asked: string, role?: NodeView['role']): NodeView {
  const possible = nodes.filter((node) => role === undefined || node.role === role);
  const found = findNode(possible, asked);
  if (found === undefined) throw misused(`there is no ${role ?? 'node'} ${asked}: use one of ${possible.map(({ name }) => name).join(', ')}`);
  return found;
}
