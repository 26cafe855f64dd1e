/** Rotation of the log files of child processes. */
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readLastLines, rotateLog } from '../../../services/launcher/log-file.ts';

it('a log that is too long is rotated while its process keeps writing', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-log-'));
  const file = join(folder, 'kmc.log');
  const descriptor = openSync(file, 'a');
  onTestFinished(() => {
    closeSync(descriptor);
    rmSync(folder, { recursive: true });
  });
  writeSync(descriptor, 'one\ntwo\n');
  rotateLog(file, 8);
  expect(readLastLines(file, 1)).toEqual(['two']);
  writeSync(descriptor, 'three\n');
  rotateLog(file, 8);
  writeSync(descriptor, 'four\n');
  expect([readFileSync(file, 'utf8'), readFileSync(`${file}.1`, 'utf8')]).toEqual(['four\n', 'one\ntwo\nthree\n']);
  rotateLog(join(folder, 'nothing.log'), 8);
  // The log is truncated even if the old part cannot be saved.
  rmSync(`${file}.1`);
  mkdirSync(`${file}.1`);
  writeSync(descriptor, 'five\n');
  rotateLog(file, 8);
  expect(readFileSync(file, 'utf8')).toBe('');
});
