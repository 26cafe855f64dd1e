/**
 * Finds the command that starts this copy of Lockstep from a given folder, so that the user can paste a printed command.
 * Where Lockstep is not installed, `npx lockstep` would download another package of that name.
 */

import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { packageFolder } from '../package.ts';
import { formatCommand } from '../program/command.ts';
import type { Failure } from './failure.ts';

const script = join(packageFolder, 'services', 'lab', 'lockstep.cjs');

/** Follows links in the part of the path that exists. */
function realPath(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return dirname(path) === path ? path : join(realPath(dirname(path)), basename(path));
  }
}

const isSameFile = (a: string, b: string): boolean => realPath(a) === realPath(b);

/** npm puts a link to the script into `bin`. On Windows it writes a batch file, which starts the package in `modules`. */
const hasCommand = (bin: string, modules: string): boolean =>
  isSameFile(join(bin, 'lockstep'), script) ||
  (existsSync(join(bin, 'lockstep.cmd')) && isSameFile(join(modules, 'lockstep'), packageFolder));

/** npx looks in the nearest folder that has a package.json or node_modules. */
function isFoundByNpx(folder: string): boolean {
  const modules = join(folder, 'node_modules');
  if (isSameFile(folder, packageFolder) || hasCommand(join(modules, '.bin'), modules)) return true;
  const isProject = existsSync(join(folder, 'package.json')) || existsSync(modules);
  return !isProject && dirname(folder) !== folder && isFoundByNpx(dirname(folder));
}

export function findInvocation(folder: string = '.'): readonly string[] {
  // Only the Compose service `lockstep` sets this variable. Its user types commands on the host, which may have no Node.
  if (process.env.LOCKSTEP_CONSOLE) return ['docker', 'compose', 'run', '--rm', 'lockstep'];
  if (isFoundByNpx(realPath(resolve(folder)))) return ['npx', 'lockstep'];
  // npx adds a folder of its own to the PATH, which the user's shell does not have.
  const folders = (process.env.PATH ?? '').split(delimiter).filter((each) => !each.includes('node_modules'));
  return folders.some((each) => hasCommand(each, join(each, 'node_modules'))) ? ['lockstep'] : ['node', script];
}

/** Replaces each `npx lockstep` in a message with the command that works in the current folder. */
export const adaptCommands = (text: string): string =>
  text.replaceAll(/\bnpx lockstep\b/g, () => formatCommand(findInvocation()));

/** The container of the Compose service `lockstep` has no Python and none of the user's files, and cannot write. */
const editor = 'Open Code in the web UI, where you can write and check a program, and get its report.';
const otherWays: ReadonlyMap<string, string> = new Map([
  ['new', editor],
  ['check', editor],
  ['exercise', 'Open Exercises in the web UI, or Code for your own program, and press Report.'],
  [
    'export',
    'In place of --to FILE, end the command with > FILE, and add -T after --rm. Or press Save a report in the web UI.',
  ],
]);

/** The lines that follow an error that the container has caused. Only that service sets LOCKSTEP_CONSOLE. */
export function adviseInContainer({ lacks }: Failure, command: string, env: NodeJS.ProcessEnv): string {
  if (!env.LOCKSTEP_CONSOLE || lacks === undefined) return '';
  const way = otherWays.get(command.toLowerCase()) ?? 'Run this command outside Docker, with Node 26 or newer.';
  return `\nThis container has no Python, and cannot read or write your files.\n${way}`;
}
