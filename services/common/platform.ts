/** What Lockstep does differently on Windows, macOS and Linux. */
import { type ChildProcess, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const { platform } = process;

export const isWindows = platform === 'win32';

/** Only Linux has /proc and cgroups. */
export const isLinux = platform === 'linux';

/** Windows has no SIGSTOP and no SIGCONT, and every other signal ends a process at once. */
export const hasSignals = !isWindows;

/** The installer of python.org creates no `python3` on Windows, and macOS has no `python`. */
export const pythonCommand = isWindows ? 'python' : 'python3';

/**
 * The commands that may start Python if the user has typed `name`, in the order of preference. On Windows, the installer
 * of python.org creates no `python3`, and by default puts only `py` on the PATH. There, `python3` and `python` may also
 * be stubs that advertise the Microsoft Store.
 */
export const listPythonCommands = (name: string): readonly string[] =>
  isWindows && /^python3?$/.test(name) ? [...new Set([name, 'python', 'py', 'python3'])] : [name];

/** The variable that names the folder for temporary files. */
export const temporaryFolderVariable = isWindows ? 'TEMP' : 'TMPDIR';

/** The command that prints the logs in `folder`. `type` works in cmd.exe and in PowerShell. */
export const formatShowLogsCommand = (folder: string): string =>
  isWindows ? `type "${join(folder, '*.log')}"` : `tail -f ${folder}/*.log`;

/** The program and the first arguments that open a URL in the default browser. */
export const browserOpener: readonly [program: string, ...args: string[]] = isWindows
  ? ['rundll32', 'url.dll,FileProtocolHandler']
  : [platform === 'darwin' ? 'open' : 'xdg-open'];

/** Asks a forked process to stop gracefully. Without signals, it must stop when its IPC channel closes. */
export function requestStop(child: ChildProcess): void {
  if (hasSignals) child.kill('SIGTERM');
  else if (child.connected) child.disconnect();
}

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
