import fs, {
  chmodSync,
  closeSync,
  linkSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  describeKeptFiles,
  openOutput,
  ProtectedFile,
  tryToWrite,
} from '../../../../services/common/user-files/output.ts';
import { hasFileModes, hasSymbolicLinks } from '../../../helpers/platform.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';

const kind = { noun: 'a note', matches: (start) => /^(?:old|new)$/m.test(start) };
const read = (path) => readFileSync(path, 'utf8');
const isLinux = process.platform === 'linux';

const readFolder = (folder) => Object.fromEntries(readdirSync(folder).map((name) => [name, read(join(folder, name))]));

/** Lockstep has written the file. */
function createFile(text = 'old', name = 'file') {
  const folder = temporaryFolder();
  const path = join(folder, name);
  openOutput(path, kind).write([text]);
  return { folder, path };
}

it('creates neither the file nor its folder until it is written, and can be written again', () => {
  const folder = temporaryFolder();
  const output = openOutput(join(folder, 'a', 'b', 'file'), kind);
  expect(readdirSync(folder)).toEqual([]);
  output.write(['first']);
  output.write(['sec', Buffer.from('ond')]);
  expect([read(output.path), readdirSync(join(folder, 'a', 'b'))]).toEqual(['second', ['file']]);
});

it.each(['old', '', '\n', '\uFEFFold\r\n'])('replaces %j, but only when it is written', (text) => {
  const { path } = createFile(text);
  const output = openOutput(path, kind);
  expect(read(path)).toBe(text);
  output.write(['new']);
  expect(read(path)).toBe('new');
});

it('refuses a file of another kind, and an input even if it is empty', () => {
  expect(() => openOutput(createFile('mine').path, kind)).toThrow(/file exists, and is not a note/);
  const { path } = createFile('');
  expect(() => openOutput(path, kind, { inputs: ['missing', path] })).toThrow(ProtectedFile);
});

it('refuses a folder, also one that does not exist yet', () => {
  const folder = temporaryFolder();
  for (const path of [folder, `${folder}/new/`]) expect(() => openOutput(path, kind)).toThrow('it is a folder');
});

/** The disk is full once it holds `room` more bytes. */
function fillDiskAfter(room) {
  const { writeSync } = fs;
  let free = room;
  const spy = vi.spyOn(fs, 'writeSync').mockImplementation((file, bytes, offset, length, position) => {
    if (free === 0) throw new Error('the disk is full');
    const count = writeSync(file, bytes, offset, Math.min(length, free), position);
    free -= count;
    return count;
  });
  syncBuiltinESMExports();
  return () => {
    spy.mockRestore();
    syncBuiltinESMExports();
  };
}

describe.each([
  ['an unedited file', 'old', false, 9],
  ['an edited file', 'old\nmine', false, 17],
  ['a file with a hard link', 'old', true, 9],
  ['an edited file with a hard link', 'old\nmine', true, 17],
])('%s', (_, text, hasLink, neededBytes) => {
  it('stays as it is, wherever the disk becomes full', () => {
    for (let room = 0; room < neededBytes; room += 1) {
      const { folder, path } = createFile();
      writeFileSync(path, text);
      if (hasLink) linkSync(path, join(temporaryFolder(), 'link'));
      const output = openOutput(path, kind);
      const restore = fillDiskAfter(room);
      const error = tryToWrite(output, ['new', 'longer']);
      restore();
      expect([error, readFolder(folder)]).toEqual([expect.stringContaining('the disk is full'), { file: text }]);
    }
  });
});

describe('the old content', () => {
  it('is kept after each edit, also one made since the output was opened', () => {
    const { folder, path } = createFile('old', 'a.csv');
    const output = openOutput(path, kind);
    const kept = ['first edit', 'second edit'].map((edit) => {
      writeFileSync(path, edit);
      return output.writeQuietly(['new']);
    });
    expect(kept).toEqual([join(folder, 'a-old.csv'), join(folder, 'a-old-2.csv')]);
    expect(readFolder(folder)).toEqual({ 'a.csv': 'new', 'a-old.csv': 'first edit', 'a-old-2.csv': 'second edit' });
  });

  it('is kept if the edit is at the end of a large file', () => {
    const text = `old\n${'x'.repeat(3e6)}`;
    const { path } = createFile(`${text}a`);
    writeFileSync(path, `${text}b`);
    expect(read(openOutput(path, kind).writeQuietly(['new'])) === `${text}b`).toBe(true);
  });

  it('is kept on demand, unless it is the same as the new content', () => {
    const { folder, path } = createFile();
    const output = openOutput(path, kind);
    for (const text of ['old', 'new', 'new']) output.writeQuietly([text], { keepsOld: true });
    expect(readFolder(folder)).toEqual({ file: 'new', 'file-old': 'old' });
  });

  it('does not get the name of another output', () => {
    const { folder, path } = createFile('old', 'amal.txt');
    openOutput(join(folder, 'amal-old.txt'), kind);
    expect(openOutput(path, kind).writeQuietly(['new'], { keepsOld: true })).toBe(join(folder, 'amal-old-2.txt'));
  });

  it('is named in one short sentence, however many files there are', () => {
    const paths = Array.from({ length: 300 }, (_, i) => `${i}-old.txt`);
    expect(describeKeptFiles([undefined, ...paths])).toMatch(/^300 .{0,100} 0-old\.txt\.$/);
    expect(describeKeptFiles([undefined])).toBeUndefined();
  });
});

describe.runIf(isLinux)('a special file', () => {
  it.each(['/dev/full', '/proc/missing/report'])('%s is refused at once', (path) =>
    expect(() => openOutput(path, kind)).toThrow(`${path} cannot be written`),
  );

  it('is appended to if it is a redirected stream', () => {
    const { path } = createFile('mine\n');
    const descriptor = openSync(path, 'a');
    onTestFinished(() => closeSync(descriptor));
    openOutput(`/dev/fd/${descriptor}`, kind).write(['new']);
    expect(read(path)).toBe('mine\nnew');
  });

  it('may be a device, unless students can have made it', () => {
    expect(tryToWrite(openOutput('/dev/null', kind), ['new'])).toBeUndefined();
    expect(() => openOutput('/dev/null', kind, { submitted: temporaryFolder() })).toThrow('not a regular file');
  });
});

describe.runIf(hasFileModes)('permissions', () => {
  it.each([symlinkSync, linkSync])('and links are kept (%#)', (createLink) => {
    const { folder, path } = createFile();
    const link = join(folder, 'link');
    chmodSync(path, 0o640);
    createLink(path, link);
    openOutput(link, kind).write(['new']);
    expect([read(path), statSync(path).mode & 0o777]).toEqual(['new', 0o640]);
    expect(lstatSync(link).isSymbolicLink()).toBe(createLink === symlinkSync);
  });

  it('of a new file are the usual ones', () => {
    const { folder, path } = createFile();
    openOutput(join(folder, 'new'), kind).write(['new']);
    expect(statSync(join(folder, 'new')).mode).toBe(statSync(path).mode);
  });

  it('of a read-only folder still allow a file to be written in place', () => {
    const { folder, path } = createFile('old\nand longer');
    chmodSync(folder, 0o500);
    onTestFinished(() => chmodSync(folder, 0o700));
    openOutput(path, kind).write(['new']);
    expect(read(path)).toBe('new');
  });
});

describe.runIf(hasSymbolicLinks)('a symbolic link', () => {
  it('of the user is followed, even to a missing file, but protects a foreign one', () => {
    const { folder, path } = createFile('mine');
    const options = { submitted: join(folder, 'class') };
    symlinkSync('missing', join(folder, 'first'));
    symlinkSync(path, join(folder, 'second'));
    openOutput(join(folder, 'first'), kind, options).write(['new']);
    expect(read(join(folder, 'missing'))).toBe('new');
    expect(() => openOutput(join(folder, 'second'), kind, options)).toThrow(ProtectedFile);
  });

  it('of a student is replaced, and its target stays', () => {
    const { path } = createFile();
    const submitted = temporaryFolder();
    symlinkSync(path, join(submitted, 'link'));
    openOutput(join(submitted, 'link'), kind, { submitted }).write(['new']);
    expect([read(path), read(join(submitted, 'link'))]).toEqual(['old', 'new']);
  });

  it('of a student, with the name for the old content, is not followed', () => {
    const { folder, path } = createFile();
    symlinkSync('target', join(folder, 'file-old'));
    openOutput(path, kind, { submitted: folder }).writeQuietly(['new'], { keepsOld: true });
    expect(readdirSync(folder).toSorted()).toEqual(['file', 'file-old', 'file-old-2']);
  });

  it('that appears later is not followed', () => {
    const folder = temporaryFolder();
    const other = temporaryFolder();
    const output = openOutput(join(folder, 'feedback', 'new', 'report'), kind);
    symlinkSync(other, join(folder, 'feedback'));
    expect(() => output.write(['new'])).toThrow('feedback is a link');
    expect(readdirSync(other)).toEqual([]);
  });
});
