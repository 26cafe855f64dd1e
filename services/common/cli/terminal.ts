/**
 * Detects whether the terminal is interactive, so that lines can be redrawn and keys read.
 *
 * After `npm start &`, all standard streams are a terminal. But the system stops a background process that reads from
 * the terminal or changes the terminal's mode. So in the background, Lockstep behaves as if its output were piped.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isWindows } from '../platform.ts';

export const isInteractive = (
  isTerminal = process.stdout.isTTY,
  { TERM } = process.env,
  isForeground = isInForeground,
): boolean => isTerminal === true && TERM !== 'dumb' && isForeground();

function isInForeground(): boolean {
  if (isWindows) return true;
  try {
    return isForegroundStat(readFileSync('/proc/self/stat', 'utf8'));
  } catch {
    // Without /proc, use `ps`, which marks a foreground process with a plus sign.
    const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', `${process.pid}`], { encoding: 'utf8' });
    return stdout === null || stdout === '' || stdout.includes('+');
  }
}

/**
 * The fields after the name in parentheses are: state, parent, process group, session, terminal, and the terminal's
 * foreground group (proc(5)).
 */
export function isForegroundStat(stat: string): boolean {
  const [, , group, , , foreground] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return group === foreground;
}
