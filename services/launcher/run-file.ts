/**
 * The run file lets other commands find a running cluster. Each cluster has its own folder with one run file. These
 * folders are inside a folder that is private to the user.
 *
 * The file contains the operator token, so only the user may read it, and a private folder that another user owns is
 * rejected. If a cluster's launcher (the `lockstep up` process) has exited, the cluster is ignored and its files are
 * removed. After a reboot, another process may have the launcher's process id, so the boot id is compared too.
 */

import { lstatSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cannotStart, reasonOf } from '../common/cli/failure.ts';
import { bootId } from '../common/clock.ts';
import { temporaryFolderVariable } from '../common/platform.ts';

export interface RunFile {
  /** The launcher's process id. */
  readonly pid: number;
  /** Identifies the boot of the machine that the process ids belong to. */
  readonly bootId: string;
  /** `undefined` while the console is not running. */
  readonly consolePid: number | undefined;
  /** The project folder that the cluster was started from. Commands in other folders ignore the cluster. */
  readonly checkout: string;
  readonly consoleUrl: string;
  readonly token: string;
  /** The URL of the launcher's control server. */
  readonly line: string;
  readonly nodes: readonly { readonly id: number; readonly name: string }[];
}

/** Returns the folder for all files of this user's running clusters, and creates it if necessary. */
export function privateFolder(): string {
  // `userInfo` would throw for a user id without a name, as in a container.
  const uid = process.getuid?.();
  const folder = join(tmpdir(), `lockstep-${uid ?? process.env.USERNAME ?? 'user'}`);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw cannotStart(
      `${folder} cannot be created (${reasonOf(error)}): set ${temporaryFolderVariable} to a writable folder`,
    );
  }
  const stats = lstatSync(folder);
  if (!stats.isDirectory() || (uid !== undefined && (stats.uid !== uid || (stats.mode & 0o077) !== 0)))
    throw cannotStart(
      `${folder} is not a private folder of this user: remove it, or set ${temporaryFolderVariable} to a folder of your own`,
    );
  return folder;
}

export const runFileIn = (clusterFolder: string): string => join(clusterFolder, 'run.json');

/** Returns this user's running clusters, newest first. */
export function findRuns(folder: string = privateFolder()): readonly RunFile[] {
  const files = listClusterFolders(folder).map(({ name }) => runFileIn(join(folder, name)));
  return files
    .flatMap((path) => {
      const at = lstatSync(path, { throwIfNoEntry: false })?.mtimeMs;
      return at === undefined ? [] : [{ path, at }];
    })
    .sort((a, b) => b.at - a.at)
    .flatMap(({ path }) => readRunFile(path) ?? []);
}

function readRunFile(path: string): RunFile | undefined {
  try {
    const run = JSON.parse(readFileSync(path, 'utf8')) as RunFile;
    return run.bootId === bootId() && isAlive(run.pid) ? run : undefined;
  } catch {
    // Ignore a file that is corrupt or from another version.
    return undefined;
  }
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/**
 * Lists the cluster folders, whose names contain the launcher's process id. Other versions may store other files beside
 * them.
 */
export const listClusterFolders = (folder: string): readonly { readonly name: string; readonly pid: number }[] =>
  readdirSync(folder).flatMap((name) => {
    const [, pid] = /^cluster-(\d+)-/.exec(name) ?? [];
    return pid === undefined ? [] : [{ name, pid: Number(pid) }];
  });
