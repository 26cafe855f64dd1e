/** What Lockstep does differently on Windows, macOS and Linux. */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { extname, join, resolve } from 'node:path';

const { platform } = process;

export const isWindows = platform === 'win32';

/** Only Linux has /proc and cgroups. */
export const isLinux = platform === 'linux';

/** Windows has no SIGSTOP and no SIGCONT, and every other signal ends a process at once. */
export const hasSignals = !isWindows;

/**
 * The commands that may start Python if the user has typed `name`, in the order of preference. On Windows, the installer
 * of python.org creates no `python3`, and by default puts only `py` on the PATH. There, `python3` and `python` may also
 * be stubs that advertise the Microsoft Store.
 */
export const listPythonCommands = (name: string): readonly string[] =>
  isWindows && /^python3?$/.test(name) ? [...new Set([name, 'python', 'py', 'python3'])] : [name];

/** Windows runs timers only on a tick of this length. Elsewhere they are precise to a millisecond. */
export const timerTickUs = isWindows ? 15_625 : 0;

/** The variable that names the folder for temporary files. */
export const temporaryFolderVariable = isWindows ? 'TEMP' : 'TMPDIR';

/** Lockstep's folder in the user's cache. It need not exist. Throws for a user without a home folder. */
export function findCacheFolder(): string {
  const chosen = process.env.XDG_CACHE_HOME || (isWindows && process.env.LOCALAPPDATA);
  return join(chosen || join(homedir(), platform === 'darwin' ? 'Library/Caches' : '.cache'), 'lockstep');
}

/** Lockstep's folder in the user's application data. It need not exist. Throws for a user without a home folder. */
export function findDataFolder(): string {
  const chosen = process.env.XDG_DATA_HOME || (isWindows && process.env.LOCALAPPDATA);
  const usual = platform === 'darwin' ? 'Library/Application Support' : '.local/share';
  return resolve(chosen || join(homedir(), usual), 'lockstep');
}

/** The program and the first arguments that open a URL in the default browser. */
export const browserOpener: readonly [program: string, ...args: string[]] = isWindows
  ? ['rundll32', 'url.dll,FileProtocolHandler']
  : [platform === 'darwin' ? 'open' : 'xdg-open'];

/**
 * A program that copies its input to its output. On Windows it is Node, which converts UTF-8 and colours for the console.
 * It ignores Ctrl-C, which reaches every process of the terminal, so that it can copy the last lines.
 */
export const copyCommand: readonly [program: string, ...args: string[]] = isWindows
  ? [process.execPath, '--eval', "process.on('SIGINT', () => {}).stdin.pipe(process.stdout)"]
  : ['sh', '-c', 'trap "" INT TERM; exec cat -u'];

/** Asks a forked process to stop gracefully. Without signals, it must stop when its IPC channel closes. */
export function requestStop(child: ChildProcess): void {
  if (hasSignals) child.kill('SIGTERM');
  else if (child.connected) child.disconnect();
}

/** `detached` starts a process group. Windows has none, and would open a console window. */
export const ownGroup = { detached: hasSignals, windowsHide: true } as const;

/**
 * Like `spawn`. On Windows, commands such as `npx` and `mvn` are batch files, which only cmd.exe can run; cross-spawn
 * finds them and escapes their arguments. It does not get other files, because cmd.exe would open them in an editor.
 */
export function spawnProgram(
  file: string,
  args: readonly string[],
  options: SpawnOptions & { readonly cwd: string },
): ChildProcess {
  if (!isWindows || options.shell || !/^(?:|\.cmd|\.bat)$/i.test(extname(file))) return spawn(file, args, options);
  // In a worker thread, cross-spawn does not search `cwd`.
  const local = (extname(file) === '' ? ['.exe', '.bat', '.cmd'] : [''])
    .map((extension) => resolve(options.cwd, file + extension))
    .find((path) => existsSync(path));
  if (local?.endsWith('.exe')) return spawn(local, args, options);
  if (local !== undefined) return spawn([local, ...args].map(quoteForShell).join(' '), { ...options, shell: true });
  const require = createRequire(import.meta.url);
  const crossSpawn: typeof spawn = require('cross-spawn');
  return crossSpawn(file, args, options);
}

/** The command that kills running processes and their descendants on Windows, which has no process groups. */
export const formatKillCommand = (pids: readonly number[]): readonly [program: string, args: string[]] => [
  resolve(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe'),
  [...pids.flatMap((pid) => ['/pid', `${pid}`]), '/t', '/f'],
];

/** Whether the shell has exited because it could not run its command. */
export const isCommandError = (code: number | null, output: string): boolean =>
  isWindows
    ? code === 9009 || (code === 1 && /is not recognized as an internal or external command/.test(output))
    : code === 126 || code === 127;

/** A backslash separates folders on Windows. Elsewhere it is special to the shell. */
export const withForwardSlashes = (path: string): string => (isWindows ? path.replaceAll('\\', '/') : path);

/**
 * Quotes a word for this system's own shell. On Windows, the result has the same meaning in cmd.exe, PowerShell and bash
 * if the word is an ordinary path.
 */
export const quoteForShell = (word: string): string =>
  isWindows
    ? `"${word.replaceAll(/(\\*)("|$)/g, (_, slashes, quote) => slashes + slashes + (quote && '\\"'))}"`
    : `'${word.replaceAll("'", "'\\''")}'`;

/** The kernel's id of this boot, or `undefined` if it has none, as on Windows. */
export function readKernelBootId(): string | undefined {
  if (platform === 'darwin') {
    const { status, stdout } = spawnSync('/usr/sbin/sysctl', ['-n', 'kern.bootsessionuuid'], { encoding: 'utf8' });
    return (status === 0 && stdout.trim()) || undefined;
  }
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return undefined;
  }
}
