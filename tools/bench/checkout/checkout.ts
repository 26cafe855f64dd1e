/**
 * A checkout of Lockstep that is measured from outside, through its command line. The checkout may be of an older
 * release, so the measurements use only released commands, options and JSON keys.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { cannotStart, Failure, usageFailure } from '../../../services/common/cli/failure.ts';
import { type Child, type ChildResult, explainExit, startChild } from '../../../services/lab/runner/child.ts';
import { parseJson } from '../../../shared/core/json.ts';

export interface Checkout {
  readonly folder: string;
  /** The file that `npx lockstep` runs. */
  readonly entry: string;
  /** Ends in `-dirty` if there are uncommitted changes. `null` if the folder is not a Git repository. */
  readonly commit: string | null;
}

const manifestSchema = z.object({
  name: z.literal('lockstep'),
  bin: z.object({ lockstep: z.string() }),
  dependencies: z.record(z.string(), z.string()),
});

/** Throws if `path` is not a checkout that can run. */
export function openCheckout(path: string): Checkout {
  if (!existsSync(path)) throw usageFailure(`there is no folder ${resolve(path)}`);
  const folder = realpathSync(path);
  const has = (...parts: readonly string[]): boolean => existsSync(join(folder, ...parts));
  const { data: manifest } = manifestSchema.safeParse(
    has('package.json') && parseJson(readFileSync(join(folder, 'package.json'), 'utf8')),
  );
  if (manifest === undefined || !has(manifest.bin.lockstep) || !has('docker-compose.yml'))
    throw usageFailure(
      `${folder} is not a checkout of Lockstep. To make one: git worktree add FOLDER COMMIT, then npm ci in that folder`,
    );
  const missing = Object.keys(manifest.dependencies).find((name) => !has('node_modules', name));
  if (missing !== undefined)
    throw cannotStart(`the dependency ${missing} is not installed in ${folder}: run npm ci there`);
  return { folder, entry: join(folder, manifest.bin.lockstep), commit: has('.git') ? describeCommit(folder) : null };
}

function describeCommit(cwd: string): string | null {
  const { status, stdout } = spawnSync('git', ['describe', '--always', '--dirty', '--exclude', '*'], {
    cwd,
    encoding: 'utf8',
  });
  return status === 0 ? stdout.trim() : null;
}

const systemVariable =
  /^(?:PATH|PATHEXT|HOME|USER|USERNAME|USERPROFILE|SYSTEMROOT|PROGRAMFILES|(?:LOCAL)?APPDATA|TMPDIR|TEMP|TMP|LANG|RUNS_DIR|SSH_AUTH_SOCK|(?:DOCKER|BUILDX|XDG)_\w+|\w+_PROXY)$/i;

/**
 * Returns only the variables that the system and Docker need, so that no setting of Lockstep, Node or npm in the user's
 * shell changes a figure. RUNS_DIR is that of `useTemporaryRuns`.
 */
export const systemEnvironment = (env: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => systemVariable.test(name)));

/** Starts Node in the checkout. The first argument is usually the checkout's `entry`. */
export const startNode = ({ folder }: Checkout, args: readonly string[]): Child =>
  startChild(process.execPath, args, { cwd: folder, env: systemEnvironment() });

export const commandFailure = ({ folder }: Checkout, name: string, result: ChildResult): Failure =>
  new Failure(`${name} failed in ${folder}: ${explainExit(result)}`);

/** Throws if the command fails, because the figure of a failed command means nothing. */
export async function waitForSuccess(checkout: Checkout, name: string, child: Child): Promise<ChildResult> {
  const result = await child.result;
  if (result.code !== 0) throw commandFailure(checkout, name, result);
  return result;
}
