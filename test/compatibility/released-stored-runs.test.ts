/** A run that a release's console stored still gives its report. */
import { expect, it } from 'vitest';
import { releasedFiles, releasedPath } from '../helpers/released-files.ts';
import { lockstep } from '../helpers/run-command.ts';

it.each(releasedFiles('*/stored-run*.jsonl'))('%s gives its report and its offsets', async (name) => {
  const { code, out, err } = await lockstep('export', releasedPath(name), '--report');
  expect([code, err]).toEqual([0, '']);
  expect(out).toMatch(/master crashed.*sols crashed.*The console restarted.*master restarted/s);
  expect(out).toMatch(/master won.*sols won.*tapmi won.*master won/s);
  expect(out).not.toMatch(/undefined|NaN|damaged/);
  expect((await lockstep('export', releasedPath(name), '--offsets')).out.split('\n').length).toBeGreaterThan(15);
});
