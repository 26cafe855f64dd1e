/**
 * Which cluster a verb is about: the one that this checkout started, as processes or in containers.
 *
 * Another folder's cluster is somebody else's. It is named, so that its owner can go there, and left alone; only `--project`
 * reaches the containers of another folder, because it says so.
 */
import { realpathSync } from 'node:fs';
import { findNode } from '../../../shared/scenario/command-parser.ts';
import { consoleId } from '../../common/cluster.ts';
import { isInstalled, packageFolder } from '../../common/package.ts';
import type { Act } from '../../console/control/outside.ts';
import { Failure, misused } from '../failure.ts';
import { loopback, portIn } from '../launcher/ports.ts';
import { clusterOfService } from './compose-service.ts';
import type { Place } from './console-client.ts';
import { actOn, type Container, containers, tokenOf } from './containers.ts';
import { launcherClient } from './launcher-client.ts';
import { type Expired, passing } from './passing.ts';
import { findRuns, isAlive, type RunFile } from './run-file.ts';
import { undoFiles } from './undo-files.ts';

/** A running cluster, as verbs reach it. */
export interface Cluster {
  readonly world: 'processes' | 'docker';
  /** Which one, for a user who reads the answer: the address of its control room, or its Compose project. */
  readonly name: string;
  readonly console: Place;
  /** Who is meant by an id, or by a name in whatever case: the lab sheet writes KMC. */
  nameOf(asked: string): string;
  /** Done to the node of that name, or to the control room, from outside. */
  readonly act: Act;
  /**
   * Ends the timed faults that `act` began, unless other faults outlast them. The caller must call it before it exits. Absent if the cluster ends
   * timed faults without the caller.
   */
  readonly undoTimedFaults?: () => Promise<readonly Expired[]>;
}

export interface Wanted {
  /** A Compose project, whichever folder it was started from. */
  readonly project?: string | undefined;
  /** CONSOLE_PORT, which chooses among several. */
  readonly port?: number | undefined;
}

/** What was found on this machine. */
export interface Candidates {
  readonly runs: readonly RunFile[];
  /** Asked only where no processes are meant. */
  readonly containers: () => readonly Container[];
}

export function findCluster(project: string | undefined, env: NodeJS.ProcessEnv = process.env): Cluster {
  const wanted = { project, port: portIn(env, 'CONSOLE_PORT') || undefined };
  // The user of an installed package keeps the Compose file in the working directory.
  return clusterOfService(env) ?? chosen(wanted, { runs: findRuns(), containers }, packageFolder, isInstalled ? process.cwd() : packageFolder);
}

export function chosen({ project, port }: Wanted, found: Candidates, checkout: string, composeFolder: string = checkout): Cluster {
  const here = (folder: string): boolean => real(folder) === real(checkout);
  if (project !== undefined) {
    const [named] = projectsIn(found.containers()).filter(({ name }) => name === project);
    if (named === undefined) throw new Failure(`no containers of a Compose project ${project} are here`);
    return inContainers(named);
  }
  const runs = found.runs.filter((run) => port === undefined || portOf(run) === port);
  const own = runs.filter((run) => here(run.checkout));
  if (own.length > 1) throw new Failure(`several clusters run here: set CONSOLE_PORT to one of ${own.map(portOf).join(', ')}`);
  if (own[0] !== undefined) return asProcesses(own[0]);
  const projects = projectsIn(found.containers()).filter((one) => port === undefined || one.port === port);
  const ownProjects = projects.filter(({ folder }) => real(folder) === real(composeFolder));
  if (ownProjects.length > 1)
    throw new Failure(`several Compose projects run here: name one with --project, ${ownProjects.map(({ name }) => name).join(' or ')}`);
  if (ownProjects[0] !== undefined) return inContainers(ownProjects[0]);
  const others = [
    ...runs.map((run) => `${run.consoleUrl} was started from ${run.checkout}: run the verb there`),
    ...projects.map(
      ({ name, folder }) => `the Compose project ${name} was started from ${folder}: run the verb there, or name it with --project ${name}`,
    ),
  ];
  throw new Failure(['no cluster is running: start one with npm start, or with docker compose up', ...others].join('\n'));
}

const portOf = ({ consoleUrl }: RunFile): number => Number(new URL(consoleUrl).port);

/** Paths may lead through links, and folders may be gone. */
function real(folder: string): string {
  try {
    return realpathSync(folder);
  } catch {
    return folder;
  }
}

const asProcesses = (run: RunFile): Cluster => {
  const { consoleUrl, token, consolePid, nodes } = run;
  const ended = consolePid === undefined || !isAlive(consolePid);
  const { act, over } = launcherClient(run);
  return {
    world: 'processes',
    name: consoleUrl,
    console: { consoleUrl, token, ended },
    nameOf: (asked) => named(asked, [...nodes, { id: consoleId, name: 'console' }]),
    act,
    undoTimedFaults: over,
  };
};

function named(asked: string, all: readonly { readonly id: number; readonly name: string }[]): string {
  const found = findNode(all, asked);
  if (found === undefined) throw misused(`there is no node ${asked}: use one of ${all.map(({ name }) => name).join(', ')}`);
  return found.name;
}

interface Project {
  readonly name: string;
  readonly folder: string;
  readonly port: number | undefined;
  readonly containers: readonly Container[];
}

/** Projects with a control room: others in the same folder are none of ours. */
function projectsIn(all: readonly Container[]): readonly Project[] {
  return all
    .filter(({ service }) => service === 'console')
    .map(({ project: name, folder, port }) => ({ name, folder, port, containers: all.filter((one) => one.project === name) }));
}

function inContainers({ name, port, containers: all }: Project): Cluster {
  const console = all.find(({ service }) => service === 'console');
  const nodes = all.filter(({ service, env }) => env.NODE_NAME !== undefined || service === 'console');
  const containerOf = (node: string): Container | undefined => all.find(({ service }) => service === node);
  const actOnNode: Act = async (verb, node) => {
    const container = containerOf(node);
    return container === undefined ? { ok: false, error: `there is no container of ${node}` } : actOn(container, verb);
  };
  const { act, over } = passing(
    actOnNode,
    undoFiles((node) => containerOf(node)?.id ?? 'none'),
  );
  return {
    world: 'docker',
    name: `Compose project ${name}`,
    console: {
      consoleUrl: `http://${loopback}:${port}`,
      get token() {
        return console && tokenOf(console);
      },
    },
    nameOf: (asked) =>
      named(
        asked,
        nodes.map(({ service, env }) => ({ id: Number(env.NODE_ID ?? consoleId), name: service })),
      ),
    act,
    undoTimedFaults: over,
  };
}
