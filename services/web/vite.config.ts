/**
 * Builds the control room's page to `dist/page`, from where the console serves it.
 *
 * The page runs under a policy that allows no inline script or style, so nothing is inlined into the markup, and no
 * polyfill is injected for module preloading.
 */
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vite';

const here = fileURLToPath(new URL('.', import.meta.url));

/** Without a control room there are no headers, so the page bears its policy itself: it asks nobody for anything but its own files. */
const policy = "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self'; img-src 'self' data:; frame-src 'self'; base-uri 'none'";

/** Starts the page by `site.tsx`, has it bear the policy, and names no address that only a control room has. */
const site: Plugin = {
  name: 'site',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) => ({
      html: html.replace('/main.tsx', '/site.tsx').replace(/ The same numbers: .*?(?=<)/, ''),
      tags: [{ tag: 'meta', attrs: { 'http-equiv': 'Content-Security-Policy', content: policy }, injectTo: 'head-prepend' }],
    }),
  },
};

/** What the browser is to run first (`simulation/opening.ts`) has a file of its own, since nothing of a file runs before all of it is there. */
const opening = 'opening';
const openingFirst: Plugin = {
  name: 'opening-first',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) => {
      const file = Object.values(bundle).find((one) => one.type === 'chunk' && one.name === opening)?.fileName;
      if (file === undefined) throw new Error('the opening has no file of its own');
      return html.replace('<script', `<script type="module" async crossorigin src="./${file}"></script>\n    <script`);
    },
  },
};

/** The worker parses nothing, and zod would delay its start. History files are validated by the page. */
const forbidZod: Plugin = {
  name: 'forbid-zod',
  enforce: 'pre',
  resolveId(id, importer) {
    if (id === 'zod') this.error(`The worker must not load zod, but it loads ${importer}. Import only types from a module that builds schemas.`);
  },
};

/** `--mode site` builds the page without a control room, to `dist/site`: a cluster runs in it, and any folder of any server will do. */
export default defineConfig(({ mode }) => ({
  root: here,
  // Wherever a proxy shows it.
  base: './',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  build: {
    outDir: fileURLToPath(new URL(`../../dist/${mode === 'site' ? 'site' : 'page'}`, import.meta.url)),
    emptyOutDir: true,
    assetsInlineLimit: 0,
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    // All else that is needed at once is one file, which compresses better than two; so are the stories, and all other views.
    rolldownOptions: {
      output:
        mode === 'site'
          ? {
              codeSplitting: {
                groups: [
                  { name: opening, test: /simulation\/opening\.ts$/ },
                  { name: 'page', tags: ['$initial' as const] },
                  { name: 'soon', test: /components\/soon\.tsx$/ },
                  { name: 'further', test: /components\/(?:further|lab\/lab)\.tsx$/ },
                ],
              },
            }
          : {},
    },
  },
  resolve: {
    alias: {
      ...(mode === 'site' && { './packed.ts': fileURLToPath(new URL('./history/unpacked.ts', import.meta.url)) }),
    },
  },
  // Annotations for bundlers would stay in the worker's files otherwise.
  worker: { format: 'es', plugins: () => [forbidZod], rolldownOptions: { output: { comments: false } } },
  plugins: mode === 'site' ? [site, openingFirst] : [],
}));
