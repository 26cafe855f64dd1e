/** The current version of every stored format has a sample, which later releases must open. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formats } from '../../tools/release/formats.ts';
import { storeSamples, writeMissingSample } from '../../tools/release/samples.ts';
import { hashFiles, readReleased, releasedHashes, sha256 } from '../helpers/released-files.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

it.each(formats)('the $name that this build writes has a sample', async (format) => {
  const missing = await writeMissingSample(format, temporaryFolder());
  expect(Object.keys(missing), 'Run: npm run record-release "--" --samples').toEqual([]);
});

/** These formats have no marker, so only formats.md has their versions. Each list has a sample of each version. */
const unmarked = {
  '`scores.csv`': ['6ff4177/grade/scores.csv'],
  'feedback zip': ['690dceca/gradebook/moodle-feedback.zip'],
  'filled gradebook': [
    '690dceca/gradebook/canvas-filled.csv',
    'd0694a04/gradebook/canvas-filled.csv',
    '729c4230/gradebook/canvas-formula-filled.csv',
  ],
  'settings file': ['9d941c63/lab.env'],
  '`TOKEN_FILE`': ['690dceca/console-token'],
};

it.each(Object.entries(unmarked))('every version of the %s has a sample', (name, samples) => {
  const rows = readFileSync('docs/reference/formats.md', 'utf8').matchAll(/^\| (.*) \| none \| (\d+)/gm);
  const [, , version] = [...rows].find(([, formatNames]) => formatNames.includes(name));
  expect(new Set(samples.map((sample) => releasedHashes.get(sample)).filter(Boolean)).size).toBe(Number(version));
});

it('a new version is stored, and a file that a release already has is only listed', async () => {
  const known = readReleased('9ab0245d/saved-run.json');
  const files = { 'state-ledger.json': '{"version":99}', 'a/copy.json': known };
  const format = { ...formats.find(({ name }) => name === 'node state'), write: async () => files };
  const folder = temporaryFolder();
  storeSamples(await writeMissingSample(format, temporaryFolder()), folder);
  expect([...hashFiles(folder).keys()]).toEqual(['SHA256SUMS', 'state-ledger.json']);
  expect(readFileSync(join(folder, 'SHA256SUMS'), 'utf8')).toBe(
    `${sha256('{"version":99}')}  state-ledger.json\n${sha256(known)}  a/copy.json\n`,
  );
});
