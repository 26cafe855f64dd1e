/** Builds the environment variables of each process of a local cluster, as a Compose file does for containers. */
import { join, resolve } from 'node:path';
import type { Algorithm, Mode } from '../../shared/algorithms/elections/config.ts';
import type { MutexAlgorithm } from '../../shared/algorithms/locks/config.ts';
import { consoleId } from '../common/cluster.ts';
import { formatDrift, type LabNode } from './cluster.ts';
import { loopback, type Ports } from './ports.ts';
import { publicUrl } from './public-url.ts';

/**
 * An omitted setting comes from the environment of the process that starts the cluster, or else from the default of the
 * node or console.
 */
export interface LaunchSettings {
  readonly clock?: 'cristian' | 'berkeley' | 'program' | undefined;
  readonly election?: Algorithm | undefined;
  readonly mode?: Mode | undefined;
  /** `off` disables mutual exclusion. */
  readonly mutex?: MutexAlgorithm | 'off' | undefined;
  /**
   * The command that starts the user's own program. The program runs as the clock, election or mutex algorithm,
   * whichever is set to `program`.
   */
  readonly program?: string | undefined;
  readonly seed?: number | undefined;
  /** Where the console stores its runs. By default they are removed with the cluster. */
  readonly runsDir?: string | undefined;
  /** Additional environment variables for every process. */
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export interface Workspace {
  readonly folder: string;
  readonly ports: Ports;
  readonly token: string;
}

export type Environment = Readonly<Record<string, string>>;

export const keyFileIn = (folder: string): string => join(folder, 'cluster.key');
export const stateDirIn = (folder: string, name: string): string => join(folder, `${name}-state`);
export const portOf = (ports: Ports, id: number): number => ports.base + id;

export function nodeEnvironment(
  node: LabNode,
  nodes: readonly LabNode[],
  settings: LaunchSettings,
  workspace: Workspace,
): Environment {
  return {
    ...commonEnvironment(nodes, settings, workspace),
    NODE_ID: `${node.id}`,
    NODE_NAME: node.name,
    STATE_DIR: stateDirIn(workspace.folder, node.name),
    OFFSET_MS: `${node.offsetMs}`,
    DRIFT_PPM: formatDrift(node),
    // NTP uses UDP, so it can share the number of the node's TCP port.
    NTP_PORT: `${portOf(workspace.ports, node.id)}`,
    ...definedVariables({ SEED: settings.seed, PROGRAM_COMMAND: settings.program }),
    ...settings.env,
    ...node.env,
  };
}

export const consoleEnvironment = (
  nodes: readonly LabNode[],
  settings: LaunchSettings,
  workspace: Workspace,
): Environment => ({
  ...commonEnvironment(nodes, settings, workspace),
  RUNTIME: 'processes',
  CONSOLE_PORT: `${workspace.ports.console}`,
  METRICS_PORT: `${portOf(workspace.ports, consoleId)}`,
  PUBLIC_URL: publicUrl(workspace.ports.console),
  OPERATOR_TOKEN: workspace.token,
  RUNS_DIR: resolve(settings.runsDir ?? stateDirIn(workspace.folder, 'console')),
  ...settings.env,
});

const commonEnvironment = (
  nodes: readonly LabNode[],
  { clock, election, mode, mutex }: LaunchSettings,
  { folder, ports }: Workspace,
): Environment => ({
  NODE_ENV: 'production',
  CLUSTER: nodes.map(({ id, name, role }) => `${id}=${name}:${role}@${loopback}:${portOf(ports, id)}`).join(','),
  KEY_FILE: keyFileIn(folder),
  LISTEN_HOST: loopback,
  ...definedVariables({ CLOCK: clock, ELECTION: election, MODE: mode, MUTEX: mutex }),
});

export const definedVariables = (values: Readonly<Record<string, string | number | undefined>>): Environment =>
  Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]])),
  );
