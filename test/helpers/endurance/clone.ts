/** A user's shell and clones of the committed HEAD, with conda-forge's builds of Node and the npm that comes with each. */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, expect } from 'vitest';

export const supportedNode = '26';

export const checkout = fileURLToPath(new URL('../../..', import.meta.url));
export const scratch = mkdtempSync(join(tmpdir(), 'lockstep-install-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** A user's shell lacks what vitest and `npm run` add, such as the tools of the checkout on the PATH. */
const isAdded = /^(?:NODE_OPTIONS|NODE_ENV|MODE|VITEST.*|INIT_CWD|npm_(?!config_(?:registry|cafile)$).*)$/;
const shell = Object.fromEntries(Object.entries(process.env).filter(([name]) => !isAdded.test(name)));
const folders = (shell.PATH ?? '').split(delimiter).filter((folder) => !folder.endsWith(join('node_modules', '.bin')));

const execute = (program, args, options = {}) =>
  promisify(execFile)(program, args, { maxBuffer: 64 << 20, ...options });

/** A major version means its newest release. micromamba keeps the downloads in its own cache. */
async function getNode(version: string): Promise<string> {
  const prefix = join(scratch, `node-${version}`);
  const options = ['--quiet', '--yes', '--prefix', prefix, '--override-channels', '--channel', 'conda-forge'];
  if (!existsSync(prefix)) await execute('micromamba', ['create', ...options, `nodejs=${version}`]);
  return join(prefix, 'bin');
}

/** Opens a shell in a new, empty folder. */
export async function shellOn(version: string, variables: Readonly<Record<string, string>> = {}) {
  const cwd = mkdtempSync(join(scratch, 'folder-'));
  const env = { ...shell, ...variables, PATH: [await getNode(version), ...folders].join(delimiter) };
  const run = (program, ...args) => execute(program, args, { cwd, env });
  expect((await run('node', '--version')).stdout).toContain(`v${version}.`);
  return { cwd, env, run };
}

export async function cloneOn(version: string, variables: Readonly<Record<string, string>> = {}) {
  const clone = await shellOn(version, variables);
  await clone.run('git', 'clone', checkout, '.');
  return clone;
}
