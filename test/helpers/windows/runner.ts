/** Finds the program that runs a command as on Windows. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isWindows } from '../../../services/common/platform.ts';

/** The words before a command, none on Windows itself. `undefined` if there is no way to run one. */
export function findWindowsRunner(): readonly string[] | undefined {
  if (isWindows) return [];
  const path = resolve(import.meta.dirname, '../../..', process.env.WINDOWS_RUNNER || '../shared/platforms/windows');
  return existsSync(path) ? [path] : undefined;
}
