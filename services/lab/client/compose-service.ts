/**
 * The cluster as seen from the Compose service `lockstep`. That container has no access to the Docker engine, so every
 * command goes through the console, which kills and pauses nodes as it does for the web UI.
 */
import type { NamedNode } from '../../../shared/core/text/names.ts';
import { Failure } from '../../common/cli/failure.ts';
import { consoleId } from '../../common/cluster.ts';
import { readTokenFile } from '../../console/access/token-file.ts';
import type { RunProcessCommand } from '../../console/control/process-control.ts';
import { type ConsoleEndpoint, fetchState, sendCommand } from './console-client.ts';

interface ServiceCluster {
  readonly runtime: 'docker';
  readonly name: string;
  readonly isOnlyCluster: true;
  readonly console: ConsoleEndpoint;
  listNodes(): Promise<readonly NamedNode[]>;
  readonly control: RunProcessCommand;
}

/** Returns `undefined` unless LOCKSTEP_CONSOLE is set. Only the Compose service `lockstep` sets that variable. */
export function clusterOfService(env: NodeJS.ProcessEnv): ServiceCluster | undefined {
  const { LOCKSTEP_CONSOLE: consoleUrl } = env;
  if (!consoleUrl) return undefined;
  const token = readTokenFile(env);
  if (token === undefined) throw new Failure('no cluster is running: start one with docker compose up');
  // The console accepts only the host names that a browser may use for it, so the Host header says `localhost`.
  const endpoint = { consoleUrl, token, host: 'localhost' };
  return {
    runtime: 'docker',
    name: 'this Compose project',
    isOnlyCluster: true,
    console: endpoint,
    // The cluster may have been started with other Compose files than this container, so only the console knows its nodes.
    listNodes: async () => [...(await fetchState(endpoint)).nodes, { id: consoleId, name: 'console' }],
    control: (command, node, duration) =>
      sendCommand(endpoint, {
        id: crypto.randomUUID(),
        verb: command,
        args: duration === undefined ? [node] : [node, `${duration}us`],
      }),
  };
}
