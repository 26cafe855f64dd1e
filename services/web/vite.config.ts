/**
 * Builds the web UI into `dist/page`, which the console serves.
 *
 * The Content Security Policy forbids inline scripts and styles, so the build inlines nothing and injects no polyfill
 * for module preloading.
 */
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vite';
import { scenarioTopics } from '../../shared/scenarios/catalog/index.ts';
import { calculations, exercises } from '../../shared/teaching/exercises/index.ts';
import { collectPackages, licences } from './vite-plugins/licences.ts';
import { manual } from './vite-plugins/manual/manual.ts';
import { pyodideFiles } from './vite-plugins/pyodide-files.ts';
import { browserCheck, buildTarget } from './vite-plugins/supported-browsers.ts';

const here = fileURLToPath(new URL('.', import.meta.url));
const allExercises = { ...exercises, ...calculations };

/** The static site cannot set headers, so its policy goes in a meta tag. It allows only the site's own files. */
const policy =
  "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self'; img-src 'self' data:; frame-src 'self'; base-uri 'none'";

/** A browser runs no module from a file, or with a wrong content type. `site.tsx` removes this text. */
const loadingText =
  '<p class="waiting not-started">Lockstep has not started yet. If this text stays, open the site through a web server, not as a file. The server must send .js files with the type text/javascript.</p>';

/** Makes `site.tsx` the entry point, adds the policy and `loadingText`, and removes the mention of the console's API. */
const site: Plugin = {
  name: 'site',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) => ({
      html: html
        .replace('/main.tsx', '/site.tsx')
        .replace('<div id="app">', `$&${loadingText}`)
        .replace(/ The same data is at .*?(?=<)/, ''),
      tags: [
        { tag: 'meta', attrs: { 'http-equiv': 'Content-Security-Policy', content: policy }, injectTo: 'head-prepend' },
      ],
    }),
  },
};

/**
 * services/web/data/simulation/opening.ts starts the worker, and must run first. It gets its own chunk, because a chunk runs
 * only after it has loaded completely.
 */
const opening = 'opening';
const openingFirst: Plugin = {
  name: 'opening-first',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) => {
      const file = Object.values(bundle).find((one) => one.type === 'chunk' && one.name === opening)?.fileName;
      if (file === undefined) throw new Error('the build has no separate chunk for the script that starts the worker');
      return html.replace('<script', `<script type="module" async crossorigin src="./${file}"></script>\n    <script`);
    },
  },
};

/**
 * The simulation's worker parses nothing, and zod would delay its start. History files are validated on the main
 * thread. The worker of the Code view may load zod, because it reads a stage's scenario for each seed.
 */
function forbidZod(): Plugin {
  let isProgramWorker = false;
  return {
    name: 'forbid-zod',
    enforce: 'pre',
    buildStart({ input }) {
      isProgramWorker = Object.values(input).some((path) => path.includes('program-worker'));
    },
    resolveId: {
      filter: { id: /^zod$/ },
      handler(_, importer) {
        if (!isProgramWorker)
          this.error(
            `The worker must not load zod, but it loads ${importer}. Import only types from a module that builds schemas.`,
          );
      },
    },
  };
}

/**
 * `--mode site` builds the static site into `dist/site`. It simulates its own cluster and works from any folder of any
 * web server.
 */
export default defineConfig(({ mode }) => ({
  root: here,
  // Relative URLs work under any path prefix of a proxy.
  base: './',
  define: {
    // See services/web/views/scenarios/built-in.ts.
    SCENARIO_TOPICS: JSON.stringify(scenarioTopics, ['title', 'scenarios', 'name']),
    // See services/web/views/exercises/exercise.tsx.
    EXERCISES: JSON.stringify(allExercises, [...Object.keys(allExercises), 'title', 'algorithms']),
  },
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  build: {
    outDir: fileURLToPath(new URL(`../../dist/${mode === 'site' ? 'site' : 'page'}`, import.meta.url)),
    target: buildTarget,
    emptyOutDir: true,
    assetsInlineLimit: 0,
    cssCodeSplit: false,
    reportCompressedSize: false,
    // The Code view's chunk has CodeMirror, and is loaded on demand.
    chunkSizeWarningLimit: 800,
    modulePreload: { polyfill: false },
    // The rest of the start-up code is one chunk, because one file compresses better than two. For the same reason, the
    // lessons are one chunk, and the other views are another.
    rolldownOptions: {
      output:
        mode === 'site'
          ? {
              codeSplitting: {
                groups: [
                  { name: opening, test: /simulation\/opening\.ts$/ },
                  { name: 'page', tags: ['$initial' as const] },
                  { name: 'soon', test: /shell\/prefetched\.tsx$/ },
                  { name: 'further', test: /(?:shell\/lazy-views|scenarios\/scenarios)\.tsx$/ },
                ],
              },
            }
          : {},
    },
  },
  resolve: {
    alias: {
      ...(mode === 'site' && { './packed.ts': fileURLToPath(new URL('./data/history/unpacked.ts', import.meta.url)) }),
    },
  },
  // Without `comments: false`, bundler annotations would stay in the worker's files.
  worker: {
    format: 'es',
    plugins: () => [forbidZod(), collectPackages()],
    rolldownOptions: { output: { comments: false } },
  },
  plugins: [pyodideFiles, licences, manual(), browserCheck, ...(mode === 'site' ? [site, openingFirst] : [])],
}));
