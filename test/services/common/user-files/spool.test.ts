import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Spool } from '../../../../services/common/user-files/spool.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';

/** About 3 MiB. Characters of several bytes fall on the borders of blocks and chunks. */
const lines = [...Array.from({ length: 2_000 }, (_, i) => `${i} ${'é€😀'.repeat(i % 211)}`), '', 'x'.repeat(1_100_000)];

describe('a spool', () => {
  it.each([
    ['a temporary file', ''],
    ['memory, if it cannot create a file', 'missing'],
  ])('returns its lines from %s, and leaves no file', (_, subfolder) => {
    const folder = temporaryFolder();
    const spool = new Spool(join(folder, subfolder));
    onTestFinished(() => spool.close());
    const ends = lines.map((line) => {
      spool.write(`${line}\n`);
      return spool.size;
    });
    expect([...spool.lines()]).toEqual(lines);
    expect([...spool.lines(ends[999], ends[1_499])]).toEqual(lines.slice(1_000, 1_500));
    expect(readdirSync(folder)).toEqual([]);
  });
});
