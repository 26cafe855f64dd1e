/** A clone with a few packages and the real installer. npm and Node are mocks. */
import { spawnSync } from 'node:child_process';
import {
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
import { nodeVersion } from '../../../services/lab/download-node.cjs';
import { copyInstaller, packNode } from './mock-node.ts';

export const pinned = `v${nodeVersion}`;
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

export const ownNode = `node_modules/.bin/${process.platform === 'win32' ? 'node.exe' : 'node'}`;
export const readOwnNode = () => existsSync(join(clone, ownNode)) && readFileSync(join(clone, ownNode), 'utf8');

/**
 * Like npm 11.19, it refuses `allow-scripts` as a variable. `download` is what it does for `npm pack`. The file `broken.json`
 * has the number of times that each package's download breaks. Like npm, it then fails unless the package is optional.
 */
const writeNpm = (download: string) =>
  write(
    'npm-cli.js',
    `if (Object.keys(process.env).some((name) => /allow.scripts/i.test(name))) throw 'EALLOWSCRIPTS';
    if (process.argv[2] === 'pack') { ${download} } else {
      const fs = require('fs');
      const { packages } = JSON.parse(fs.readFileSync('package-lock.json'));
      const broken = require('./broken.json');
      const wanted = Object.entries(packages).filter(([folder, { os, optional }]) => {
        if (!folder || (os && !os.includes(process.platform))) return false;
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
      fs.writeFileSync(__dirname + '/call.json', JSON.stringify({ args: process.argv, node: process.env.MOCK_NODE, npmrc }));
      console.log('npm', process.argv[2]);
    }`,
  );
export const lastNpmCall = () => JSON.parse(readFileSync(join(clone, 'call.json'), 'utf8'));
export const failDownload = (message: string) => writeNpm(`console.error('${message}'); process.exit(1);`);

export function publishNode(program: string): void {
  copyInstaller(clone, packNode(program));
  writeFileSync(join(clone, 'node.tgz'), packNode(program));
}

export function createClone(): void {
  clone = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep install-')));
  publishNode(pinned);
  write('broken.json', {});
  write('package.json', manifest);
  write('package-lock.json', { packages: { '': {}, ...tools, ...needed, ...foreign } });
  write('node_modules/.package-lock.json', { packages: needed });
  write('node_modules/a/package.json', { version: 'v1.0.0' });
  // A mock of Node is a file that contains its version, or else the error with which it fails.
  write(ownNode, pinned);
  write(
    'mocks.cjs',
    `const [childProcess, fs] = [require('child_process'), require('fs')];
    const { spawnSync } = childProcess;
    childProcess.spawnSync = (file, args, options) => {
      if (!['--version', '-p'].includes(args[0]))
        return spawnSync(process.execPath, args, { ...options, env: { ...options.env, MOCK_NODE: file } });
      const text = file === process.execPath ? process.env.USERS_NODE : fs.readFileSync(file, 'utf8');
      return text.startsWith('v') ? { status: 0, stdout: text } : { status: 1, stderr: text };
    };
    const { platform, arch, release } = JSON.parse(process.env.SYSTEM);
    if (platform) Object.defineProperties(process, { platform: { value: platform }, arch: { value: arch } });
    if (release) require('os').release = () => release;`,
  );
  writeNpm(`const [wanted, , folder] = process.argv.slice(3);
    require('fs').copyFileSync('node.tgz', folder + '/' + wanted.replace('@', '-') + '.tgz');`);
}

export const removeClone = (): void => rmSync(clone, { recursive: true });

export function renameClone(suffix: string): void {
  renameSync(clone, `${clone}${suffix}`);
  clone += suffix;
}

/** Returns the arguments for `spawn`. */
export const installCommand = ({
  node = '20.20.2',
  script = 'start',
  args = script === 'start' ? ['--build-only'] : [],
  nodeOfNpm = process.execPath,
  ...system
} = {}) => [
  process.execPath,
  ['--require', './mocks.cjs', 'services/lab/install.cjs', ...args],
  {
    cwd: clone,
    encoding: 'utf8',
    env: {
      npm_execpath: join(clone, 'npm-cli.js'),
      npm_node_execpath: nodeOfNpm,
      npm_lifecycle_event: script,
      TEMP: clone,
      USERS_NODE: `v${node}`,
      npm_config_allow_scripts: 'esbuild',
      SYSTEM: JSON.stringify(system),
    },
  },
];

export const install = (options = {}) => spawnSync(...installCommand(options));

export const didNothing = { status: 0, stderr: '' };
