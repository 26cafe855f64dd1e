/**
 * Finds the cluster that a command applies to: the one that this checkout started, as processes or in containers.
 *
 * A cluster that was started from another folder is only listed in the error message. To reach the containers of
 * another folder, the user must name them with `--project`.
 */
import { realpathSync } from 'node:fs';
import type { NamedNode } from '../../../shared/core/text/names.ts';
import { Failure } from '../../common/cli/failure.ts';
import { consoleId } from '../../common/cluster.ts';
import { isInstalled, packageFolder } from '../../common/package.ts';
import type { RunProcessCommand } from '../../console/control/process-control.ts';
import { loopback, readPortVariable } from '../../launcher/ports.ts';
import { findRuns, isAlive, type RunFile } from '../../launcher/run-file.ts';
import type { ExpiryResult, TimedFaults } from '../../launcher/timed-faults.ts';
import { clusterOfService } from './compose-service.ts';
import type { ConsoleEndpoint } from './console-client.ts';
import { type Container, controlService, listContainers, readOperatorToken } from './containers.ts';

/** A handle to a running cluster. */
export interface RunningCluster {
  readonly runtime: 'processes' | 'docker' | 'kubernetes';
  /** The name shown to the user: the console's URL, the Compose project, or the Kubernetes context and namespace. */
  readonly name: string;
  /** The command can reach no other cluster, so an error need not name this one. It may end in a command to copy. */
  readonly isOnlyCluster?: boolean;
  readonly console: ConsoleEndpoint;
  /** The nodes and the console. */
  listNodes(): readonly NamedNode[] | Promise<readonly NamedNode[]>;
  /** Kills, pauses or restarts a node or the console from outside its process. */
  readonly control: RunProcessCommand;
  /**
   * Ends the timed faults (faults with a duration) that `control` began, except on nodes where another fault lasts
   * longer. The program must call this function before it exits. The function is absent if the cluster ends timed
   * faults by itself.
   */
  readonly undoTimedFaults?: () => Promise<readonly ExpiryResult[]>;
  /** Ends the connection to a Kubernetes cluster. It also ends when the program exits. */
  readonly close?: () => void;
}

export interface ClusterSelector {
  /** A Compose project, which may have been started from any folder. */
  readonly project?: string | undefined;
  /** CONSOLE_PORT, which selects one of several clusters. */
  readonly port?: number | undefined;
}

/** The clusters found on this machine. */
export interface Candidates {
  readonly runs: readonly RunFile[];
  /** Called only if no cluster of processes matches. */
  readonly containers: () => readonly Container[];
}

export function findCluster(
  project: string | undefined,
  env: NodeJS.ProcessEnv = process.env,
  containers: Candidates['containers'] = listContainers,
): RunningCluster {
  const selector = { project, port: readPortVariable(env, 'CONSOLE_PORT') || undefined };
  // The user of an installed package keeps the Compose file in the working directory.
  return (
    clusterOfService(env) ??
    selectCluster(
      selector,
      { runs: findRuns(), containers },
      packageFolder,
      isInstalled ? process.cwd() : packageFolder,
    )
  );
}

export function selectCluster(
  { project, port }: ClusterSelector,
  found: Candidates,
  checkout: string,
  composeFolder: string = checkout,
): RunningCluster {
  if (project !== undefined) {
    const [named] = projectsIn(found.containers()).filter(({ name }) => name === project);
    if (named === undefined)
      throw new Failure(`there are no containers of the Compose project ${project} on this machine`);
    return containerCluster(named);
  }
  const runs = found.runs.filter((run) => port === undefined || portOf(run) === port);
  const own = runs.filter((run) => realPath(run.checkout) === realPath(checkout));
  if (own.length > 1)
    throw new Failure(
      `several clusters were started from this folder: set CONSOLE_PORT to one of ${own.map(portOf).join(', ')}`,
    );
  if (own[0] !== undefined) return processCluster(own[0]);
  const projects = projectsIn(found.containers()).filter((candidate) => port === undefined || candidate.port === port);
  const ownProjects = projects.filter(({ folder }) => realPath(folder) === realPath(composeFolder));
  if (ownProjects.length > 1)
    throw new Failure(
      `several Compose projects were started from this folder: name one with --project, ${ownProjects.map(({ name }) => name).join(' or ')}`,
    );
  if (ownProjects[0] !== undefined) return containerCluster(ownProjects[0]);
  const others = [
    ...runs.map((run) => `${run.consoleUrl} was started from ${run.checkout}: run the command there`),
    ...projects.map(
      ({ name, folder }) =>
        `the Compose project ${name} was started from ${folder}: run the command there, or name it with --project ${name}`,
    ),
  ];
  throw new Failure(
    [
      `no cluster is running: start one with ${isInstalled ? 'npx lockstep up' : 'npm start'}, or with docker compose up`,
      ...others,
    ].join('\n'),
  );
}

const portOf = ({ consoleUrl }: RunFile): number => Number(new URL(consoleUrl).port);

/** Resolves symbolic links. A folder that no longer exists is returned unchanged. */
function realPath(folder: string): string {
  try {
    return realpathSync.native(folder);
  } catch {
    return folder;
  }
}

type ProcessControl = Omit<TimedFaults, 'expire'>;

/** Most commands control no process, so they start sooner without that code. */
function loadOnUse(load: () => Promise<ProcessControl>): Pick<RunningCluster, 'control' | 'undoTimedFaults'> {
  let loading: Promise<ProcessControl> | undefined;
  return {
    async control(...args) {
      loading ??= load();
      return (await loading).control(...args);
    },
    undoTimedFaults: async () => (await loading)?.undoAll() ?? [],
  };
}

const processCluster = (run: RunFile): RunningCluster => {
  const { consoleUrl, token, consolePid, nodes } = run;
  const ended = consolePid === undefined || !isAlive(consolePid);
  const all = [...nodes, { id: consoleId, name: 'console' }];
  return {
    runtime: 'processes',
    name: consoleUrl,
    console: { consoleUrl, token, ended },
    listNodes: () => all,
    ...loadOnUse(async () => (await import('./launcher-client.ts')).createLauncherClient(run)),
  };
};

interface Project {
  readonly name: string;
  readonly folder: string;
  readonly port: number | undefined;
  readonly containers: readonly Container[];
}

/** Returns only projects with a `console` service. Other projects are not Lockstep clusters. */
function projectsIn(all: readonly Container[]): readonly Project[] {
  return all
    .filter(({ service }) => service === 'console')
    .map(({ project: name, folder, port }) => ({
      name,
      folder,
      port,
      containers: all.filter((candidate) => candidate.project === name),
    }));
}

function containerCluster({ name, port, containers: all }: Project): RunningCluster {
  const console = all.find(({ service }) => service === 'console');
  const containerOf = (node: string): Container | undefined => all.find(({ service }) => service === node);
  const loadControl = async (): Promise<ProcessControl> => {
    const { createTimedFaults } = await import('../../launcher/timed-faults.ts');
    const { createFileUndoStore } = await import('./undo-files.ts');
    return createTimedFaults(
      (command, node) => controlService(all, node, command),
      createFileUndoStore((node) => containerOf(node)?.id ?? 'none'),
    );
  };
  const listNodes = (): readonly NamedNode[] =>
    all
      .filter(({ service, env }) => env.NODE_NAME !== undefined || service === 'console')
      .map(({ service, env }) => ({ id: Number(env.NODE_ID ?? consoleId), name: service }));
  return {
    runtime: 'docker',
    name: `Compose project ${name}`,
    console: {
      consoleUrl: `http://${loopback}:${port}`,
      get token() {
        return console && readOperatorToken(console);
      },
    },
    listNodes,
    ...loadOnUse(loadControl),
  };
}
