/**
 * The lockfile alone decides what `npm ci` installs on every platform. A lockfile written on one machine may silently
 * lose the optional packages of other platforms, or pin that machine's registry. Neither shows until an install
 * elsewhere.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isNative, listNativeTools } from '../../services/installer/native-packages.cjs';
import { resolvePackage } from '../../services/installer/select-packages.cjs';

interface Entry {
  readonly version?: string;
  readonly resolved?: string;
  readonly integrity?: string;
  readonly hasInstallScript?: boolean;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}
const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
  readonly packages: Readonly<Record<string, Entry>>;
};

const versionsOf = (name: string): readonly string[] =>
  Object.entries(packages)
    .filter(([path]) => path.endsWith(`node_modules/${name}`))
    .map(([, { version = '' }]) => version);

const atLeast = (version: string, minimum: string): boolean =>
  version.localeCompare(minimum, 'en', { numeric: true }) >= 0;

describe('the lockfile', () => {
  it('has an entry for every optional package, whatever platform it is for', () => {
    const wanted = Object.entries(packages).flatMap(([path, { optionalDependencies = {} }]) =>
      Object.entries(optionalDependencies).map(([name, version]) => ({ path, name, version })),
    );
    expect(wanted.length).toBeGreaterThan(0);
    expect(wanted.filter(({ path, name }) => resolvePackage(packages, path, name) === undefined)).toEqual([]);
  });

  it('goes with the same major version of Node in package.json, its types and the image', () => {
    const [, major] = /NODE_IMAGE=node:(\d+)\.\d+\.\d+-/.exec(readFileSync('Dockerfile', 'utf8'));
    expect(JSON.parse(readFileSync('package.json', 'utf8')).engines.node).toBe(`>=${major}`);
    expect(versionsOf('@types/node').map((version) => version.split('.')[0])).toEqual([major]);
  });

  it('has a checksum for every package', () => {
    const unchecked = Object.keys(packages).filter((path) => !packages[path]?.integrity?.startsWith('sha512-'));
    // The empty path is Lockstep itself.
    expect(unchecked).toEqual(['']);
  });

  it('has no package with an install script, because install.cjs and npm 12 run none', () => {
    expect(Object.keys(packages).filter((path) => packages[path]?.hasInstallScript)).toEqual([]);
  });

  it('has only native packages that the installer finds, and can add alone', () => {
    const natives = Object.keys(packages).filter((path) => isNative(packages[path]));
    const found = listNativeTools({ packages }, {}).flatMap((tool) => tool.natives);
    expect(found.toSorted()).toEqual(natives.toSorted());
    expect(natives.filter((path) => packages[path].dependencies)).toEqual([]);
  });

  it.each([
    ...['win32', 'darwin'].flatMap((os) => ['x64', 'arm64'].map((cpu) => ({ os, cpu }))),
    ...['glibc', 'musl'].flatMap((libc) => ['x64', 'arm64'].map((cpu) => ({ os: 'linux', cpu, libc }))),
  ])('has exactly one native package of each tool for %j', (system) => {
    const tools = listNativeTools({ packages }, system).filter(({ needsOne }) => needsOne);
    expect(tools.map(({ tool }) => tool)).toContain('node_modules/rolldown');
    expect(tools.filter(({ natives }) => natives.length !== 1)).toEqual([]);
  });

  it('has no download URLs', () => {
    expect(Object.entries(packages).filter(([, { resolved }]) => resolved !== undefined)).toEqual([]);
  });

  it.each([
    ['ws', '8.23.0', 'three memory fixes'],
    ['path-to-regexp', '8.4.0', 'GHSA-j3q9-mxjg-w52f'],
  ])('pins %s at %s or later: %s', (name, minimum) => {
    const versions = versionsOf(name);
    expect(versions.length).toBeGreaterThan(0);
    expect(versions.filter((version) => !atLeast(version, minimum))).toEqual([]);
  });
});
