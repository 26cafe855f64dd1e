/**
 * Compiles the quick build: main.ts and `status` as one CommonJS script that Node 20 can run. Run as a program, this file writes the cache that
 * cache.cjs reads. It is JavaScript because Node 20 runs it.
 */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { writeCache } from './cache.cjs';

const lab = fileURLToPath(new URL('..', import.meta.url));
const root = join(lab, '..', '..');

/** The other commands and the Kubernetes client are left out. lockstep.cjs sends no command line to the quick build that would import them. */
const isLeftOut = (id, importer) => (importer.endsWith('commands/index.ts') ? id !== './cluster/status.ts' : id === './kubernetes.ts');

/** Runs first in the script. `node:child_process` takes a few milliseconds to load and is rarely needed, so it is loaded at its first use. */
const intro = `const requireNow = require;
require = (id) => (id === 'node:child_process' ? new Proxy({}, { get: (_, name) => requireNow(id)[name] }) : requireNow(id));`;

/** A default import of one of Node's modules would be compiled to code that reads, and so loads, every part of that module. */
const replaceDefaultImports = (source) => source.replace(/^import (\w+) from ('node:\w+');$/gm, 'const $1 = require($2);');

/**
 * Returns the script, and the contents of all files that it was made from. The script must run as if it were in the folder of main.ts, or of the
 * compiled main.js; `extension` says which.
 */
export async function compileQuickBuild(extension) {
  const sources = new Map();
  function read(path) {
    const content = readFileSync(path);
    sources.set(relative(root, path), content);
    return content.toString();
  }
  const plugin = {
    name: 'quick-build',
    enforce: 'pre',
    resolveId: (id, importer, { kind }) => (kind === 'dynamic-import' && isLeftOut(id, importer) ? { id, external: true } : null),
    load(path) {
      if (path.startsWith('\0')) return null;
      const fromLab = JSON.stringify(relative(lab, path).replace(/\.ts$/, extension));
      const url = `process.getBuiltinModule('node:url').pathToFileURL(__dirname + '/' + ${fromLab}).href`;
      return replaceDefaultImports(read(path)).replaceAll('import.meta.url', url);
    },
  };
  for (const path of ['tsconfig.json', 'services/lab/quick/build.mjs', 'services/lab/quick/cache.cjs']) read(join(root, path));
  const { output } = await build({
    root,
    configFile: false,
    envDir: false,
    logLevel: 'error',
    plugins: [plugin],
    ssr: { noExternal: true },
    build: {
      ssr: join(lab, 'main.ts'),
      target: 'node20',
      write: false,
      rolldownOptions: { output: { format: 'cjs', codeSplitting: false, comments: false, intro } },
    },
  });
  return { code: output[0].code, sources };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeCache(await compileQuickBuild('.ts'));
