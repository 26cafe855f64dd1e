/** Keeps the clusters of tests and tools out of the user's own stored runs, which they would displace. */
import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeUnlessHeld } from '../services/common/held-files.ts';

const prefix = 'lockstep-temporary-runs-';

/** Every `up` that descends from this process stores its runs in a folder that is removed when this process exits. */
export function useTemporaryRuns(): void {
  if (process.env.RUNS_DIR?.includes(prefix)) return;
  const folder = join(tmpdir(), `${prefix}${randomUUID()}`);
  process.env.RUNS_DIR = folder;
  process.once('exit', () => removeUnlessHeld(folder));
}
