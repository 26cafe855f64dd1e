/** Whether a process runs. Unlike signal 0, this does not count an orphan that has ended and waits to be reaped. */
import { existsSync, readFileSync } from 'node:fs';
import { isAlive } from '../../../services/launcher/run-file.ts';

export function isRunning(pid) {
  if (!existsSync('/proc/self/stat')) return isAlive(Number(pid));
  try {
    return !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}
