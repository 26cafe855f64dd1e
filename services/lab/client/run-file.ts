/**
 * Where a running cluster can be found by the other verbs: a small file in the folder of each cluster, which lies in a folder
 * that is the user's.
 *
 * It holds the operator's token, so folder and file are closed to everyone else, and a folder of that name which belongs
 * to somebody else is refused. A cluster whose launcher is gone is none, and what it left is swept away. Where that was the end of the whole
 * machine, another process may have the launcher's number by now.
 */
import { lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bootId } from '../../common/clock.ts';
import { cannotStart, reasonOf } from '../failure.ts';

export interface RunFile {
  /** The launcher's process, and the control room's; `undefined` while that does not run. */
  readonly pid: number;
  /** The start of the machine on which they run. */
  readonly bootId: string;
  readonly consolePid: number | undefined;
  /** The folder of the project that the cluster was started from: verbs of another leave it alone. */
  readonly checkout: string;
  readonly consoleUrl: string;
  readonly token: string;
  /** Where the launcher itself takes orders. */
  readonly line: string;
  readonly nodes: readonly { readonly id: number; readonly name: string }[];
}

/** The folder of everything that running clusters of this user leave on disk; made where it is missing. */
export function privateFolder(): string {
  // Not `userInfo`: a user id in a container need not have a name.
  const uid = process.getuid?.();
  const folder = join(tmpdir(), `lockstep-${uid ?? process.env.USERNAME ?? 'user'}`);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw cannotStart(`${folder} cannot be made (${reasonOf(error)}): set TMPDIR to a folder that you may write to`);
  }
  const found = lstatSync(folder);
  if (!found.isDirectory() || (uid !== undefined && (found.uid !== uid || (found.mode & 0o077) !== 0)))
    throw cannotStart(`${folder} is not yours alone: remove it, or set TMPDIR to a folder of your own`);
  return folder;
}

export const runFileIn = (clusterFolder: string): string => join(clusterFolder, 'run.json');

export function writeRunFile(clusterFolder: string, run: RunFile): void {
  const file = runFileIn(clusterFolder);
  writeFileSync(`${file}.new`, `${JSON.stringify(run)}\n`, { mode: 0o600 });
  renameSync(`${file}.new`, file);
}

/** The clusters of this user that run, newest first. */
export function findRuns(folder: string = privateFolder()): readonly RunFile[] {
  const files = clustersIn(folder).map(({ name }) => runFileIn(join(folder, name)));
  return files
    .flatMap((path) => {
      const at = lstatSync(path, { throwIfNoEntry: false })?.mtimeMs;
      return at === undefined ? [] : [{ path, at }];
    })
    .sort((a, b) => b.at - a.at)
    .flatMap(({ path }) => read(path) ?? []);
}

function read(path: string): RunFile | undefined {
  try {
    const run = JSON.parse(readFileSync(path, 'utf8')) as RunFile;
    return run.bootId === bootId() && isAlive(run.pid) ? run : undefined;
  } catch {
    // Of another version, or spoilt: as good as none.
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

/** Removes what clusters left behind whose launcher was killed before it could. */
export function sweep(folder: string): void {
  for (const { name, pid } of clustersIn(folder)) if (!isAlive(pid)) rmSync(join(folder, name), { recursive: true, force: true });
}

/** The folders of clusters, each with its launcher's process in its name. Other versions may keep other things beside them. */
const clustersIn = (folder: string): readonly { readonly name: string; readonly pid: number }[] =>
  readdirSync(folder).flatMap((name) => {
    const [, pid] = /^cluster-(\d+)-/.exec(name) ?? [];
    return pid === undefined ? [] : [{ name, pid: Number(pid) }];
  });
