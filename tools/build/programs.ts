/**
 * Bundles the programs and their dependencies into dist/program, for the Docker image and for the npm package. A bundle
 * starts with much less CPU time and memory than its hundreds of modules. A checkout runs the sources.
 */
import { globSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build, normalizePath, type Plugin } from 'vite';
import { removePath } from '../../services/common/held-files.ts';
import { packageFolder as root } from '../../services/common/package.ts';

/**
 * The entry points of each bundle. A process or a thread can start only at one of these. Bundles share no code, so a
 * node loads nothing that only the command line needs.
 */
const bundles: Readonly<Record<string, readonly string[]>> = {
  node: ['services/node/main.ts'],
  console: ['services/console/main.ts'],
  setup: ['services/node/{key,targets}.ts'],
  lab: [
    'services/lab/main.ts',
    'services/grader/grade/container/main.ts',
    'services/{lab,grader,common}/**/*thread.ts',
    'services/lab/parallel/*-job.ts',
  ],
};

const withoutExtension = (path: string): string => normalizePath(path).replace(/\.ts$/, '');

/**
 * Modules find entry points relative to their own URL. So each module keeps the URL that it would have as a file of its
 * own in dist/program.
 */
const keepModuleUrls: Plugin = {
  name: 'keep-module-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      const path = withoutExtension(relative(root, id));
      if (!path.startsWith('services/')) return undefined;
      const url = String.raw`import.meta.url.replace(/(.*\/dist\/program\/).*/, "$1${path}.js")`;
      return { code: code.replaceAll('import.meta.url', () => url), map: null };
    },
  },
};

/**
 * An import of node:http reads all its exports, and one of them loads Node's own WebSocket client with TLS and HTTP/2.
 * Through a CommonJS module, only the exports in use are read.
 */
const lazyHttp: Plugin = {
  name: 'lazy-http',
  enforce: 'pre',
  resolveId: { filter: { id: /^node:http$/ }, handler: () => '\0http.cjs' },
  load: { filter: { id: /^\0http\.cjs$/ }, handler: () => 'module.exports = process.getBuiltinModule("node:http");' },
};

const outDir = join(process.argv[2] ?? root, 'dist', 'program');
removePath(outDir);
for (const [name, patterns] of Object.entries(bundles)) {
  const entries = globSync(patterns, { cwd: root }).map((path) => [withoutExtension(path), join(root, path)]);
  await build({
    root,
    configFile: false,
    envDir: false,
    logLevel: 'warn',
    plugins: [keepModuleUrls, lazyHttp],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      target: 'node26',
      outDir,
      emptyOutDir: false,
      // Only services/common/stack-trace.ts reads the maps.
      sourcemap: 'hidden',
      license: { fileName: `licences/${name}.md` },
      rolldownOptions: {
        input: Object.fromEntries(entries),
        // ws uses these native modules only if they are installed.
        external: ['bufferutil', 'utf-8-validate'],
        preserveEntrySignatures: 'strict',
        output: {
          chunkFileNames: `${name}/[name]-[hash].js`,
          comments: false,
          sourcemapExcludeSources: true,
          sourcemapPathTransform: (source, map) => normalizePath(relative(root, join(map, '..', source))),
        },
      },
    },
  });
}
