/**
 * Opens the cluster that a command's options select. A Kubernetes cluster is contacted only if the user names its
 * context.
 */
import type { Command } from 'commander';
import { usageFailure } from '../../common/cli/failure.ts';
import { findCluster, type RunningCluster } from './find.ts';

/** The options that select a cluster. */
export interface ClusterFlags {
  /** A Compose project, or with `kubernetes` a namespace. */
  readonly project?: string | undefined;
  /** A context of kubectl. */
  readonly kubernetes?: string | undefined;
}

export interface LiveFlags extends ClusterFlags {
  readonly json?: boolean | undefined;
}

/** Adds the options of `ClusterFlags`. */
export const addClusterOptions = (command: Command): Command =>
  command
    .option(
      '--project <name>',
      'use this Compose project or Kubernetes namespace (default: the cluster started from this folder)',
    )
    .option('--kubernetes <context>', 'use the namespace lockstep in this context of kubectl');

export const addLiveOptions = (command: Command): Command =>
  addClusterOptions(command).option('--json', 'print one JSON object');

export async function openCluster(
  { project, kubernetes }: ClusterFlags,
  env: NodeJS.ProcessEnv = process.env,
): Promise<RunningCluster> {
  const context = kubernetes ?? (env.LOCKSTEP_KUBERNETES || undefined);
  if (context === undefined) return findCluster(project, env);
  // kubectl replaces an empty context or namespace with the current one.
  if (context === '')
    throw usageFailure('--kubernetes needs the name of a context: kubectl config get-contexts lists them');
  const { connectToKubernetes } = await import('./kubernetes.ts');
  return connectToKubernetes({ context, namespace: project || 'lockstep' });
}
