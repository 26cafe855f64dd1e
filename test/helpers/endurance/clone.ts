/** Clones of the committed HEAD, with conda-forge's builds of Node and the npm that comes with each. */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, expect } from 'vitest';
import { shellWith } from './users-shell.ts';

export const checkout = fileURLToPath(new URL('../../..', import.meta.url));
export const scratch = mkdtempSync(join(tmpdir(), 'lockstep-first-start-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const execute = (program, args, options = {}) =>
  promisify(execFile)(program, args, { maxBuffer: 64 << 20, ...options });

/** A major version means its newest release. micromamba keeps the downloads in its own cache. */
async function getNode(version: string): Promise<string> {
  const prefix = join(scratch, `node-${version}`);
  const options = ['--quiet', '--yes', '--prefix', prefix, '--override-channels', '--channel', 'conda-forge'];
  if (!existsSync(prefix)) await execute('micromamba', ['create', ...options, `nodejs=${version}`]);
  return join(prefix, 'bin');
}

export async function cloneOn(version: string, variables: Readonly<Record<string, string>> = {}) {
  const cwd = mkdtempSync(join(scratch, 'clone-'));
  await execute('git', ['clone', checkout, cwd]);
  const env = shellWith([await getNode(version)], variables);
  const run = (program, ...args) => execute(program, args, { cwd, env });
  expect((await run('node', '--version')).stdout).toContain(`v${version}.`);
  return { cwd, env, run };
}
