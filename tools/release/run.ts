/**
 * `npm run record-release`: stores a sample of each format whose version is new, and records the names that this commit's
 * user docs show. With `--samples`, it only stores the samples.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { createServer } from 'vite';
import { release } from '../../shared/core/release.ts';
import { releasedStore } from '../../test/helpers/released-files.ts';
import { recordInterface } from './interface.ts';
import { storeSamples, writeMissingSample } from './samples.ts';

const { values } = parseArgs({ options: { samples: { type: 'boolean' } } });
// The web UI's sources, which write some of the formats, need Vite.
const vite = await createServer({
  configFile: false,
  optimizeDeps: { noDiscovery: true },
  server: { middlewareMode: true, ws: false, watch: null },
});
const scratch = mkdtempSync(join(tmpdir(), 'lockstep-release-'));
try {
  const { formats } = await vite.ssrLoadModule(join(import.meta.dirname, 'formats.ts'));
  const files = {};
  for (const format of formats) Object.assign(files, await writeMissingSample(format, scratch));
  storeSamples(files, join(releasedStore, release));
  console.log(`New samples: ${Object.keys(files).join(', ') || 'none'}`);
  if (!values.samples) console.log(`Recorded ${await recordInterface(scratch)} documented names.`);
} finally {
  await vite.close();
  rmSync(scratch, { recursive: true });
}
