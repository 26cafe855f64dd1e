/** test/services/common/held-files.test.ts has the rules that the installer shares with the other programs. */
import fs from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import {
  removeAbandoned,
  removePath,
  removeTemporary,
  removeUnlessHeld,
} from '../../../services/installer/held-files.cjs';
import { hasJunctions } from '../../helpers/platform.ts';
import { controlDisk } from '../../helpers/unit/controlled-disk.ts';

function holdFiles(refusesUntilMs: number, names: readonly string[]) {
  const disk = Object.assign(controlDisk(), { refusesUntilMs });
  const at = (name: string): string => join(disk.folder, name);
  for (const name of names) fs.writeFileSync(at(name), name);
  return { disk, at, list: () => fs.readdirSync(disk.folder).toSorted() };
}

it('waits for each file of a folder in turn, and then for the folder', () => {
  const { disk } = holdFiles(0, ['a', 'b', 'c']);
  vi.spyOn(disk, 'refusesUntilMs', 'get').mockImplementation(() => 4_000 * (disk.calls.length + 1));
  removePath(disk.folder);
  expect([fs.existsSync(disk.folder), disk.waitedMs]).toEqual([false, 16_000]);
});

it('gives a folder up at the first file that stays held', () => {
  const { disk } = holdFiles(Infinity, ['a', 'b']);
  expect(() => removePath(disk.folder)).toThrow('EPERM');
  expect(disk.waitedMs).toBe(5_175);
});

it.runIf(hasJunctions)('removes a held link, and not the files behind it', () => {
  const { disk, at, list } = holdFiles(100, ['a']);
  fs.symlinkSync(disk.folder, at('link'), 'junction');
  removePath(at('link'));
  expect(list()).toEqual(['a']);
});

it('never fails in a clean-up, and waits only for a temporary file', () => {
  const { disk, at, list } = holdFiles(8_000, ['a']);
  expect([removeUnlessHeld(at('a')), disk.waitedMs]).toEqual([false, 0]);
  removeTemporary(at('a'));
  expect(list()).toEqual(['a']);
  removeTemporary(at('a'));
  expect(list()).toEqual([]);
});

it('removes the files of ended processes, and nothing else', () => {
  const kept = [`${process.ppid}-a`, 'other'];
  const { disk, list } = holdFiles(0, [...kept, '99999996-a']);
  removeAbandoned(disk.folder, /^(\d+)-/);
  expect(list()).toEqual(kept);
});
