/** The spool, and the output files that are written from it. */
import {
  chmodSync,
  linkSync,
  lstatSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openOutput } from '../../../services/lab/output.ts';
import { Spool } from '../../../services/lab/spool.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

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

describe('an output file', () => {
  function createFile() {
    const folder = temporaryFolder();
    const path = join(folder, 'file');
    writeFileSync(path, 'old');
    return { folder, path };
  }

  it('does not exist until it is written', () => {
    const folder = temporaryFolder();
    const output = openOutput(join(folder, 'file'));
    expect(readdirSync(folder)).toEqual([]);
    expect([output.write(['new']), readFileSync(output.path, 'utf8')]).toEqual([undefined, 'new']);
  });

  it('keeps its old content if the write fails halfway', () => {
    const { folder, path } = createFile();
    const failing = {
      *chunks() {
        yield Buffer.from('more');
        throw new Error('the disk is full');
      },
    };
    expect(openOutput(path).write(['new', failing])).toBe(`${path} cannot be written: the disk is full`);
    expect([readFileSync(path, 'utf8'), readdirSync(folder)]).toEqual(['old', ['file']]);
  });

  it.runIf(process.platform !== 'win32').each([symlinkSync, linkSync])(
    'keeps its links and its mode (%#)',
    (createLink) => {
      const { folder, path } = createFile();
      const link = join(folder, 'link');
      chmodSync(path, 0o640);
      createLink(path, link);
      expect(openOutput(link).write(['new'])).toBeUndefined();
      expect([readFileSync(path, 'utf8'), statSync(path).mode & 0o777]).toEqual(['new', 0o640]);
      expect(lstatSync(link).isSymbolicLink()).toBe(createLink === symlinkSync);
    },
  );
});
