/**
 * The nodes whose names Tab offers: those of the running cluster if it answers quickly, and otherwise those of the
 * default cluster.
 */
import type { NamedNode } from '../../../shared/core/text/names.ts';
import { Failure } from '../../common/cli/failure.ts';
import { clusterOf } from '../../launcher/cluster.ts';
import { fetchState } from '../client/console-client.ts';
import { listContainers } from '../client/containers.ts';
import { findCluster } from '../client/find.ts';

/** The limit for each answer of Docker and of the console. The shell does not respond while it waits. */
const timeoutMs = 500;

export async function findNodes(project: string | undefined): Promise<readonly NamedNode[]> {
  try {
    const cluster = findCluster(project, process.env, () => listContainers(timeoutMs));
    return (await fetchState(cluster.console, timeoutMs)).nodes;
  } catch (error) {
    if (error instanceof Failure) return clusterOf();
    throw error;
  }
}
