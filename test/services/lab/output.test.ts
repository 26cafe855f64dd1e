import {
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
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openOutput, ProtectedFile, tryToWrite } from '../../../services/lab/output.ts';
import { hasFileModes, hasSymbolicLinks } from '../../helpers/platform.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

const kind = { noun: 'a note', matches: (start) => /^(?:old|new)$/m.test(start) };
const read = (path) => readFileSync(path, 'utf8');
const isLinux = process.platform === 'linux';

function createFile(text = 'old') {
  const folder = temporaryFolder();
  const path = join(folder, 'file');
  writeFileSync(path, text);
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

it('keeps the old content if the write fails halfway', () => {
  const { folder, path } = createFile();
  const failing = {
    *chunks() {
      yield Buffer.from('more');
      throw new Error('the disk is full');
    },
  };
  expect(tryToWrite(openOutput(path, kind), ['new', failing])).toBe(`${path} cannot be written: the disk is full`);
  expect([read(path), readdirSync(folder)]).toEqual(['old', ['file']]);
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

  it('that appears later is not followed', () => {
    const folder = temporaryFolder();
    const other = temporaryFolder();
    const output = openOutput(join(folder, 'feedback', 'new', 'report'), kind);
    symlinkSync(other, join(folder, 'feedback'));
    expect(() => output.write(['new'])).toThrow('feedback is a link');
    expect(readdirSync(other)).toEqual([]);
  });
});
