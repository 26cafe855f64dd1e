import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { expect, it } from 'vitest';
import { selectBuildPackages } from '../../../services/installer/select-packages.cjs';
import { filesUnder, importsOf, load } from '../../helpers/architecture/sources.ts';

const [manifest, lockfile] = ['package.json', 'package-lock.json'].map((name) =>
  JSON.parse(readFileSync(name, 'utf8')),
);

it('follows nested, optional, circular and required peer dependencies, but no optional peer', () => {
  const needed = {
    '': { dependencies: { server: '1' } },
    'node_modules/server': { dependencies: { util: '2' } },
    'node_modules/server/node_modules/util': { dependencies: { server: '1', sibling: '1' } },
    'node_modules/server/node_modules/sibling': {},
    'node_modules/bundler': {
      optionalDependencies: { native: '1', absent: '1' },
      peerDependencies: { peer: '1', linter: '1' },
      peerDependenciesMeta: { linter: { optional: true } },
    },
    'node_modules/native': {},
    'node_modules/peer': {},
  };
  const selected = selectBuildPackages({
    manifest: { devDependencies: { bundler: '1', linter: '1' }, buildDependencies: ['bundler'] },
    lockfile: {
      packages: { ...needed, 'node_modules/linter': { dependencies: { util: '1' } }, 'node_modules/util': {} },
    },
  });
  expect(Object.keys(selected.lockfile.packages)).toEqual(Object.keys(needed));
  expect(selected.manifest.devDependencies).toEqual({ bundler: '1' });
});

it('selects the development dependencies that the programs and the web UI import, and no other', () => {
  const paths = ['services', 'shared']
    .flatMap((folder) => filesUnder('.', folder))
    .filter((path) => /\.tsx?$/.test(path));
  const imported = [...load('.', paths)]
    .flatMap(([path, source]) => importsOf(path, source))
    .filter(({ relative, typeOnly, target }) => !relative && !typeOnly && !isBuiltin(target))
    .map(({ target }) => /^(?:@[^/]+\/)?[^/]+/.exec(target)[0]);
  const { packages } = selectBuildPackages({ manifest, lockfile }).lockfile;
  const selected = Object.keys(manifest.devDependencies).filter((name) => `node_modules/${name}` in packages);
  // The build copies Pyodide's files, and the web UI loads them by their URL.
  expect(new Set(selected)).toEqual(
    new Set([...imported.filter((name) => !(name in manifest.dependencies)), 'pyodide']),
  );
  expect(
    Object.keys(packages).filter((folder) =>
      /biome|typescript|knip|vitest|playwright|puppeteer|selenium|axe-core|grafana/.test(folder),
    ),
  ).toEqual([]);
});

it('is what npm start and the image install', () => {
  for (const text of [manifest.scripts.start, readFileSync('Dockerfile', 'utf8')])
    expect(text.match(/install\.cjs \S*|npm (?:ci|install)/g)).toEqual(['install.cjs --build-only']);
});

it('is completed by every script that uses a tool for development', () => {
  const usesTool = /\b(?:vitest|tsc|biome|knip|node (?:test|grafana)\/)/;
  const scripts = Object.values<string>(manifest.scripts).filter((script) => usesTool.test(script));
  expect(scripts).toContain(manifest.scripts.check);
  expect(scripts.filter((script) => !script.startsWith('node services/installer/install.cjs && '))).toEqual([]);
});
