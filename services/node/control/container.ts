/** What a node knows about its container under Docker Compose. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { processStartUs } from '../../common/clock.ts';

/** The service `key` of docker-compose.yml writes this file. */
export const isUnderCompose = (): boolean => existsSync('/run/lockstep/compose-started');

/**
 * When the first process began since Docker last started this container, or `undefined` without Compose. That process
 * notes the time in the temporary folder, which is empty whenever the container starts.
 */
export function containerStartUs(): number | undefined {
  if (!isUnderCompose()) return undefined;
  const file = join(tmpdir(), 'container-started');
  if (!existsSync(file)) writeFileSync(file, `${processStartUs()}`);
  return Number(readFileSync(file, 'utf8'));
}
