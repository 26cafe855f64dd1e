import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { StateWriter } from '../../../services/node/state-writer.ts';
import { controlDisk } from '../../helpers/unit/controlled-disk.ts';

function openWriter(disk) {
  const file = join(disk.folder, 'node.json');
  const writer = new StateWriter(file);
  writer.write('0');
  return { writer, read: () => Number(readFileSync(file, 'utf8')) };
}

it('never replaces a state with an older one, and ends with the newest', async () => {
  const disk = controlDisk();
  const actions = fc.constantFrom('write', 'background', 'background', 'step', 'step', 'refuse', 'finish');
  const property = fc.property(fc.array(actions, { maxLength: 12 }), async (list) => {
    const { writer, read } = openWriter(disk);
    const results = [];
    let newest = 0;
    let onDisk = 0;
    for (const action of list) {
      if (action === 'step') await disk.step();
      if (action === 'refuse') disk.refusesUntilMs = disk.waitedMs + 2;
      if (action === 'write') writer.write(`${++newest}`);
      if (action === 'finish') writer.finish();
      if (action === 'background') {
        const own = ++newest;
        results.push(writer.writeInBackground(`${own}`).then(() => read() >= own));
      }
      expect(read()).toBeGreaterThanOrEqual(['write', 'finish'].includes(action) ? newest : onDisk);
      onDisk = read();
    }
    await disk.drain();
    expect([read(), await Promise.all(results)]).toEqual([newest, results.map(() => true)]);
  });
  await fc.assert(property, { numRuns: 40, examples: [[['background', 'step', 'write', 'step']]] });
});

it('writes only the last of the states that have waited for the disk', async () => {
  const disk = controlDisk();
  const { writer, read } = openWriter(disk);
  void writer.writeInBackground('1');
  await disk.step();
  disk.calls.length = 0;
  for (const text of ['2', '3', '4']) void writer.writeInBackground(text);
  await disk.drain();
  expect([disk.calls, read()]).toEqual([['rename', 'flush', 'rename'], 4]);
});

it('writes in the background again after a failure, even if the folder is gone', async () => {
  const disk = controlDisk();
  const { writer, read } = openWriter(disk);
  Object.assign(disk, { refusesUntilMs: 1, code: 'EIO' });
  await Promise.all([expect(writer.writeInBackground('1')).rejects.toThrow('EIO'), disk.drain()]);
  disk.refusesUntilMs = 0;
  rmSync(disk.folder, { recursive: true });
  await Promise.all([writer.writeInBackground('2'), disk.drain()]);
  expect(read()).toBe(2);
});
