/** `npm start` and `npm test` install the packages if, and only if, node_modules does not match the lockfile. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

let clone: string;

function write(path: string, content: string | object): void {
  mkdirSync(dirname(join(clone, path)), { recursive: true });
  writeFileSync(join(clone, path), typeof content === 'string' ? content : JSON.stringify(content));
}
const remove = (path: string): void => rmSync(join(clone, path), { recursive: true });

const needed = { 'node_modules/a': { version: '1.0.0' } };
const foreign = { 'node_modules/b': { version: '1.0.0', optional: true, os: ['sunos'] } };

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), 'lockstep install-'));
  cpSync('services/lab/install.cjs', join(clone, 'services/lab/install.cjs'));
  write('package-lock.json', { packages: { '': {}, ...needed, ...foreign } });
  write('node_modules/.package-lock.json', { packages: needed });
  write('node_modules/a/package.json', { version: 'v1.0.0' });
  write('node_modules/node/bin/node.exe', '');
  write('node-20.cjs', `Object.defineProperty(process.versions, 'node', { value: '20.20.2' });`);
  write('npm-cli.js', 'console.log("npm", process.argv[2]);');
});
afterEach(() => rmSync(clone, { recursive: true }));

const install = () =>
  spawnSync(process.execPath, ['--require', './node-20.cjs', 'services/lab/install.cjs'], {
    cwd: clone,
    encoding: 'utf8',
    env: { npm_execpath: join(clone, 'npm-cli.js'), npm_node_execpath: process.execPath },
  });

it('does nothing if all is installed', () => expect(install()).toMatchObject({ status: 0, stdout: '', stderr: '' }));

it.each<[string, () => void]>([
  ['they are not installed yet', () => remove('node_modules')],
  ['the last installation did not finish', () => remove('node_modules/.package-lock.json')],
  ['they were installed for another system', () => write('node_modules/.package-lock.json', { packages: foreign })],
  [
    'node_modules/a is missing or has another version',
    () => write('node_modules/a/package.json', { version: '0.9.0' }),
  ],
  ['Node 24 is missing', () => remove('node_modules/node')],
])('installs because %s', (reason, spoil) => {
  spoil();
  expect(install()).toMatchObject({ status: 0, stdout: '', stderr: expect.stringMatching(`${reason}.*\nnpm ci\n$`) });
  // Windows could not delete this file while it runs.
  expect(existsSync(join(clone, 'node_modules/node/bin/node.exe'))).toBe(false);
});

it('stops the script if npm fails', () => {
  remove('node_modules');
  write('npm-cli.js', 'process.exit(1);');
  expect(install()).toMatchObject({ status: 78, stderr: expect.stringContaining('The installation failed') });
});

it('accepts what npm has installed for this checkout', () => {
  cpSync('package-lock.json', join(clone, 'package-lock.json'));
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  for (const folder of Object.keys(packages).filter((each) => existsSync(`${each}/package.json`)))
    write(`${folder}/package.json`, readFileSync(`${folder}/package.json`, 'utf8'));
  cpSync('node_modules/.package-lock.json', join(clone, 'node_modules/.package-lock.json'));
  expect(install()).toMatchObject({ status: 0, stderr: '' });
});
