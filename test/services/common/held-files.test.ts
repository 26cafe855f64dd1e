import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { removeFile, removePath, renamePath } from '../../../services/common/held-files.ts';
import { openOutput } from '../../../services/common/user-files/output.ts';
import installer from '../../../services/installer/held-files.cjs';
import { removeStaleClusters } from '../../../services/launcher/run-file-writer.ts';
import { controlDisk } from '../../helpers/unit/controlled-disk.ts';

const openText = (path) => openOutput(path, { noun: 'a text', matches: () => true });

function holdFile(code, refusesUntilMs) {
  const disk = Object.assign(controlDisk(), { code, refusesUntilMs });
  const file = join(disk.folder, 'a');
  writeFileSync(file, '');
  return { disk, file };
}

describe.each([
  ['renamePath', (file) => renamePath(file, `${file}.moved`)],
  ['removePath', removePath],
  ['removeFile', removeFile],
  ["the installer's removePath", installer.removePath],
])('%s', (_, change) => {
  it.each(['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'])('outlasts %s for four seconds', (code) => {
    const { file } = holdFile(code, 4_000);
    change(file);
    expect(existsSync(file)).toBe(false);
  });

  it.each([
    ['EPERM', 6_000],
    ['ENOSPC', 1],
  ])('throws %s if it lasts %i ms', (code, ms) => {
    const { file } = holdFile(code, ms);
    expect(() => change(file)).toThrow(code);
  });
});

it('removeFile accepts a missing file, and leaves a folder alone', () => {
  const { disk, file } = holdFile('EPERM', 0);
  removeFile(`${file}.missing`);
  expect(() => removeFile(disk.folder)).toThrow();
  expect(existsSync(file)).toBe(true);
});

it('the folder of an old cluster that is held stops no start, and a later start removes it', () => {
  const { disk } = holdFile('EBUSY', 60_000);
  const stale = join(disk.folder, 'cluster-99999996-a');
  mkdirSync(stale);
  removeStaleClusters(disk.folder);
  expect([existsSync(stale), disk.waitedMs]).toEqual([true, 0]);
  disk.refusesUntilMs = 0;
  removeStaleClusters(disk.folder);
  expect(existsSync(stale)).toBe(false);
});

it('a mounted file is written in place, without a wait', () => {
  const { disk, file } = holdFile('EBUSY', 60_000);
  disk.refused = ['rename'];
  openText(file).write(['new']);
  expect([readFileSync(file, 'utf8'), disk.waitedMs, readdirSync(disk.folder)]).toEqual(['new', 0, ['a']]);
});

it('a held file is still replaced by a rename', () => {
  const { disk, file } = holdFile('EPERM', 0);
  const output = openText(file);
  Object.assign(disk, { refusesUntilMs: 2_000, calls: [] });
  output.write(['new']);
  expect([readFileSync(file, 'utf8'), disk.calls]).toEqual(['new', ['rename']]);
});

it('no other module renames or removes a file only once', () => {
  const callers = globSync(
    'services/{common,console,grader,installer,lab,launcher,node,sockets}/**/*.{ts,cjs,mjs}',
  ).filter((path) => /\b(?:rename|rm|rmdir|unlink)Sync\b(?!`)/.test(readFileSync(path, 'utf8')));
  expect(callers.map((path) => basename(path)).toSorted()).toEqual(['held-files.cjs', 'held-files.ts']);
});
