/**
 * Vite plugins that write licences.txt: Lockstep's licence, and that of each bundled package. Vite's own `build.license`
 * misses the packages that only a worker uses.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const repository = fileURLToPath(new URL('../../..', import.meta.url));
const folders = new Set<string>();

/** The build of each worker needs this plugin too. */
export const collectPackages = (): Plugin => ({
  name: 'collect-packages',
  renderChunk(_, { moduleIds }) {
    for (const id of moduleIds) {
      const [folder] = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(normalizePath(id)) ?? [];
      if (folder !== undefined) folders.add(folder);
    }
  },
});

function readLicence(folder: string): string {
  const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
  if (file === undefined) throw new Error(`the web UI bundles ${name}, which has no licence file`);
  return `${name} ${version}\n\n${readFileSync(join(folder, file), 'utf8').trim()}\n`;
}

export const licences: Plugin = {
  ...collectPackages(),
  name: 'licences',
  generateBundle() {
    const texts = [repository, ...[...folders].toSorted()].map(readLicence);
    const source = [...texts, 'Pyodide and Python: see pyodide/NOTICE.txt\n'].join(`\n${'-'.repeat(80)}\n\n`);
    this.emitFile({ type: 'asset', fileName: 'licences.txt', source });
  },
};
