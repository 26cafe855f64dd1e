/**
 * Keeps the operator token in a file that no node can read. The command line gets it from there, and so does a console
 * that restarts, so that an open page keeps its buttons.
 */
import { readFileSync, writeFileSync } from 'node:fs';

/** Writes `token` to TOKEN_FILE, if that is set. Returns a warning if it cannot: the console works without the file. */
export function writeTokenFile({ TOKEN_FILE: file }: NodeJS.ProcessEnv, token: string): string | undefined {
  try {
    if (file) writeFileSync(file, `${token}\n`, { mode: 0o600 });
    return undefined;
  } catch (error) {
    return `TOKEN_FILE=${file} cannot be written, so the command line cannot get the token from it: ${(error as Error).message}`;
  }
}

/** Returns `undefined` if the console has not written the file. */
export function readTokenFile({ TOKEN_FILE: file }: NodeJS.ProcessEnv): string | undefined {
  try {
    return file ? readFileSync(file, 'utf8').trim() : undefined;
  } catch {
    return undefined;
  }
}
