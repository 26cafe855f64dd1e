/** What programs print, in files that do not grow for ever. */
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readLastLines, rotateLog } from '../../../../../services/lab/launcher/log-file.ts';

it('a log that has become too long begins anew, under a program that goes on printing', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-log-'));
  const file = join(folder, 'kmc.log');
  const printing = openSync(file, 'a');
  onTestFinished(() => {
    closeSync(printing);
    rmSync(folder, { recursive: true });
  });
  writeSync(printing, 'one\ntwo\n');
  rotateLog(file, 8);
  expect(readLastLines(file, 1)).toEqual(['two']);
  writeSync(printing, 'three\n');
  rotateLog(file, 8);
  writeSync(printing, 'four\n');
  expect([readFileSync(file, 'utf8'), readFileSync(`${file}.1`, 'utf8')]).toEqual(['four\n', 'one\ntwo\nthree\n']);
  rotateLog(join(folder, 'nothing.log'), 8);
  // Where the older part can neither be kept nor removed, the log begins anew all the same.
  rmSync(`${file}.1`);
  mkdirSync(`${file}.1`);
  writeSync(printing, 'five\n');
  rotateLog(file, 8);
  expect(readFileSync(file, 'utf8')).toBe('');
});
