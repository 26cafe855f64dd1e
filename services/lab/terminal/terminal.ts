/**
 * Whether there is a terminal on which lines can be redrawn and keys heard.
 *
 * `npm start &` has one on all its ends, and yet the system stops a process of the background as soon as it changes how that
 * terminal works or reads from it. So where a shell runs us in the background, we are as one whose output is piped.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

export const isInteractive = (isTerminal = process.stdout.isTTY, { TERM } = process.env, isSeen = isInForeground): boolean =>
  isTerminal === true && TERM !== 'dumb' && isSeen();

function isInForeground(): boolean {
  if (process.platform === 'win32') return true;
  try {
    return foregroundIn(readFileSync('/proc/self/stat', 'utf8'));
  } catch {
    // Where there is no /proc, `ps` marks a process that is in the foreground with a plus.
    const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', `${process.pid}`], { encoding: 'utf8' });
    return stdout === null || stdout === '' || stdout.includes('+');
  }
}

/** Behind the name in brackets: state, parent, process group, session, terminal, and the group in the terminal's foreground (proc(5)). */
export function foregroundIn(stat: string): boolean {
  const [, , group, , , foreground] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return group === foreground;
}
