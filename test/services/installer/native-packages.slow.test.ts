/** npm leaves out a native package without a word. test/deploy/first-start.endurance.test.ts has these cases with the real npm. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { findBuildToolProblem } from '../../../services/installer/inspect.cjs';
import { describeSystem, fitsSystem } from '../../../services/installer/native-packages.cjs';
import {
  clone,
  createClone,
  didNothing,
  has,
  install,
  lastNpmCall,
  remove,
  removeClone,
  write,
} from '../../helpers/unit/mock-clone.ts';

const native = { version: '1.0.0', optional: true, os: [process.platform], cpu: [process.arch] };

/** The build needs `a`, and the tool for development is `@tools/lint`. Only the plain part of `a` is installed. */
function writeLockfile(ofBuild = native) {
  const packages = {
    '': {},
    'node_modules/a': {
      version: '1.0.0',
      optionalDependencies: { 'a-here': '1.0.0', 'a-other': '1.0.0', 'a-sun': '1.0.0' },
    },
    'node_modules/a-here': ofBuild,
    'node_modules/a-sun': { ...native, os: ['sunos'] },
    'node_modules/a-other': { ...native, ...(process.platform === 'linux' ? { libc: ['other'] } : { cpu: ['other'] }) },
    'node_modules/@tools/lint': { version: '1.0.0', optionalDependencies: { 'lint-here': '1.0.0' } },
    'node_modules/lint-here': native,
  };
  write('package-lock.json', { packages });
}

beforeEach(() => {
  createClone();
  writeLockfile();
});
afterEach(removeClone);

const breakDownload = (name, times) => write('broken.json', { [`node_modules/${name}`]: times });
const printed = (status, text) => ({ status, stderr: expect.stringMatching(text) });

it.each([
  ['npm start', {}],
  ["the user's own npm ci", { script: 'prepare', args: ['--prepare'] }],
])('%s adds what an earlier installation left out, and nothing else', (_, command) => {
  write('node_modules/a/in-use', '');
  expect(findBuildToolProblem(clone)).toMatch(/lack a-here: .*npm start/);
  expect(install(command)).toMatchObject(printed(0, /^Installing a-here.*\nnpm ci\n$/));
  expect(['a-here/code', 'a/in-use', 'a-other', 'lint-here'].map(has)).toEqual([true, true, false, false]);
  expect(findBuildToolProblem(clone)).toBeUndefined();
  expect(install()).toMatchObject(didNothing);
  remove('node_modules/a-here/code');
  install(command);
  expect(has('a-here/code')).toBe(true);
});

it('downloads a package again in the first start, if npm has dropped it', () => {
  remove('node_modules');
  breakDownload('a-here', 1);
  expect(install()).toMatchObject(printed(0, /not installed yet.*Installing a-here/s));
  expect(['a-here/code', 'a-other'].map(has)).toEqual([true, false]);
});

it('lets the cluster start without the package, but neither the build of the image nor the tests', () => {
  breakDownload('a-here', 100);
  const message = /ECONNRESET\nLockstep could not install a-here/;
  expect(install()).toMatchObject(printed(0, message));
  expect(install({ script: '', args: ['--build-only'] })).toMatchObject(printed(78, message));
  expect(install({ script: 'test' })).toMatchObject(printed(78, message));
});

it('lets the cluster start if the repair cannot write', () => {
  write('node_modules/.staging-lockstep', 'A file in place of the folder stops root too.');
  expect(install()).toMatchObject(printed(0, /EEXIST.*could not install a-here/s));
});

it("only warns if a tool's package is missing, which the command may not use", () => {
  breakDownload('lint-here', 100);
  expect(install({ script: 'test' })).toMatchObject(printed(0, /could not install lint-here/));
  expect(install()).toMatchObject(didNothing);
});

it('tells a system that has no package, and installs nothing', () => {
  writeLockfile({ ...native, cpu: ['other'] });
  const message = `no package of a for this system .${process.platform}-${process.arch}`;
  expect(install()).toMatchObject(didNothing);
  expect(findBuildToolProblem(clone)).toMatch(RegExp(message));
  expect(install({ script: '', args: ['--build-only'] })).toMatchObject(printed(78, RegExp(`^.*${message}.*\n$`)));
});

it("runs npm with the folder's registry, and for this system", () => {
  write('.npmrc', 'registry=http://127.0.0.1:1/');
  remove('node_modules/a');
  install();
  const options = Object.entries(describeSystem()).map(([name, value]) => `--${name}=${value}`);
  expect(lastNpmCall()).toEqual({
    npmrc: 'registry=http://127.0.0.1:1/',
    args: expect.arrayContaining([
      ...options,
      '--include=dev',
      '--include=optional',
      '--include=peer',
      '--install-strategy=hoisted',
      '--engine-strict=false',
      '--min-release-age=0',
    ]),
  });
});

it('keeps the installed packages if npm reports success, but has installed nothing', () => {
  write('npm-cli.js', '');
  expect(install({ script: 'test' })).toMatchObject(printed(78, /npm reported no error.*npm config list/));
  expect(has('a/package.json')).toBe(true);
});

it('removes what a killed installation has downloaded', () => {
  write('node_modules/.staging-lockstep/package.json', {});
  install();
  expect([has('a-here'), has('.staging-lockstep/package.json')]).toEqual([true, false]);
});

it('tells doctor that a clone has no packages, and has nothing to say without a lockfile', () => {
  remove('node_modules/a');
  expect(findBuildToolProblem(clone)).toContain('not installed yet');
  remove('package-lock.json');
  expect(findBuildToolProblem(clone)).toBeUndefined();
});

it('reads a package.json with a byte order mark', () => {
  write('package.json', '\uFEFF{"devDependencies":{}}');
  expect(findBuildToolProblem(clone)).toBeUndefined();
});

it.each([
  [{ os: ['!win32'] }, true],
  [{ os: ['!darwin'] }, false],
  [{ libc: ['musl'] }, true],
  [{ cpu: ['x64'] }, false],
])('a package for %j fits a Mac with an Arm processor: %s', (entry, fits) =>
  expect(fitsSystem(entry, { os: 'darwin', cpu: 'arm64' })).toBe(fits),
);
