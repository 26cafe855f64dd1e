import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { readFeedback } from '../../../../services/lab/grade/feedback.ts';
import { releasedFiles, releasedPath } from '../../../helpers/released-files.ts';
import { zip } from '../../../programs/zip.ts';

const report = 'bully: 1 of 2 stages passed\n';

it('reads the reports that the releases wrote', async () => {
  const names = releasedFiles('*/gradebook/*-feedback.zip');
  expect(names).not.toEqual([]);
  for (const name of names) {
    const bytes = readFileSync(releasedPath(name));
    expect(await readFeedback(bytes), name).toEqual(unzipSync(bytes));
  }
});

it.each([
  ['is damaged', zip({ 'a.txt': report }).subarray(0, -9)],
  ['has another file', zip({ 'a.txt': report, 'b.txt': 'my notes' })],
  ['has another file in a zip file', zip({ 'a.zip': zip({ 'b.txt': 'my notes' }) })],
])('does not take a zip file for its own that %s', async (_, bytes) =>
  expect(await readFeedback(bytes)).toBeUndefined(),
);
