/** A clone with a few packages and the real installer. npm is a mock. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

export let clone: string;

export function write(path: string, content: string | object): void {
  mkdirSync(dirname(join(clone, path)), { recursive: true });
  writeFileSync(join(clone, path), typeof content === 'string' ? content : JSON.stringify(content));
}
export const remove = (path: string): void => rmSync(join(clone, path), { recursive: true });

const needed = { 'node_modules/a': { version: '1.0.0' } };
const tools = { 'node_modules/@tools/lint': { version: '1.0.0' } };
const manifest = { devDependencies: { a: '1.0.0', '@tools/lint': '1.0.0' }, buildDependencies: ['a'] };
export const has = (path: string): boolean => existsSync(join(clone, 'node_modules', path));
export const foreign = { 'node_modules/b': { version: '1.0.0', optional: true, os: ['sunos'] } };

/**
 * Like npm 11.19, it refuses `allow-scripts` as a variable. The file `broken.json`
 * has the number of times that each package's download breaks. Like npm, it then fails unless the package is optional.
 */
const writeNpm = () =>
  write(
    'npm-cli.js',
    `if (Object.keys(process.env).some((name) => /allow.scripts/i.test(name))) throw 'EALLOWSCRIPTS';
    const fs = require('fs');
    const { packages } = JSON.parse(fs.readFileSync('package-lock.json'));
    const broken = require('./broken.json');
    const wanted = Object.entries(packages).filter(([folder, { optional, ...entry }]) => {
      const fits = (key) => !entry[key] || entry[key].some((name) => process.argv.includes('--' + key + '=' + name));
      if (!folder || !['os', 'cpu', 'libc'].every(fits)) return false;
      if (!(broken[folder]-- > 0)) return true;
      fs.writeFileSync(__dirname + '/broken.json', JSON.stringify(broken));
      if (optional) return false;
      console.error('npm error code ECONNRESET');
      process.exit(1);
    });
    for (const [folder, entry] of wanted) {
      fs.mkdirSync(folder, { recursive: true });
      fs.writeFileSync(folder + '/package.json', JSON.stringify({ ...entry, main: 'code' }));
      fs.writeFileSync(folder + '/code', '');
    }
    fs.writeFileSync('node_modules/.package-lock.json', JSON.stringify({ packages: Object.fromEntries(wanted) }));
    const npmrc = fs.existsSync('.npmrc') && fs.readFileSync('.npmrc', 'utf8');
    fs.writeFileSync(__dirname + '/call.json', JSON.stringify({ args: process.argv, npmrc }));
    console.log('npm', process.argv[2]);`,
  );
export const lastNpmCall = () => JSON.parse(readFileSync(join(clone, 'call.json'), 'utf8'));

export function createClone(): void {
  clone = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep install-')));
  for (const path of ['services/installer', 'services/common/held-files.ts', 'services/common/block-thread.ts'])
    cpSync(path, join(clone, path), { recursive: true });
  write('services/package.json', { type: 'module' });
  write('broken.json', {});
  write('package.json', manifest);
  write('package-lock.json', { packages: { '': {}, ...tools, ...needed, ...foreign } });
  write('node_modules/.package-lock.json', { packages: needed });
  write('node_modules/a/package.json', { version: 'v1.0.0' });
  write('mocks.cjs', "Object.defineProperty(process.versions, 'node', { value: process.env.USERS_NODE });");
  writeNpm();
}

export const removeClone = (): void => rmSync(clone, { recursive: true });

export function renameClone(suffix: string): void {
  renameSync(clone, `${clone}${suffix}`);
  clone += suffix;
}

/** Returns the arguments for `spawn`. */
export const installCommand = ({
  node = process.versions.node,
  script = 'start',
  args = script === 'start' ? ['--build-only'] : [],
} = {}) => [
  process.execPath,
  ['--require', './mocks.cjs', 'services/installer/install.cjs', ...args],
  {
    cwd: clone,
    encoding: 'utf8',
    env: {
      npm_execpath: join(clone, 'npm-cli.js'),
      npm_lifecycle_event: script,
      TEMP: clone,
      USERS_NODE: node,
      npm_config_allow_scripts: 'esbuild',
    },
  },
];

export const install = (options = {}) => spawnSync(...installCommand(options));

export const didNothing = { status: 0, stderr: '' };
