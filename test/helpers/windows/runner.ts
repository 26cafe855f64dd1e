/** Finds the program that runs a command as on Windows. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isWindows } from '../../../services/common/platform.ts';

/** The words before a command, none on Windows itself. `undefined` if there is no way to run one. */
export function findWindowsRunner(): readonly string[] | undefined {
  if (isWindows) return [];
  if (!process.env.WINDOWS_RUNNER) return undefined;
  const path = resolve(process.env.WINDOWS_RUNNER);
  return existsSync(path) ? [path] : undefined;
}
