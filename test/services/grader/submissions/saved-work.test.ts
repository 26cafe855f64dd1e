import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { unpackSavedPrograms } from '../../../../services/grader/submissions/saved-work.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';

/** Returns the texts. That of a submitted file is its name. */
function unpack(listName, list) {
  const root = temporaryFolder();
  const names = ['ring.py', 'bully.py', 'mutex.py', 'old.txt'];
  const files = Object.fromEntries(names.map((name) => [`lab/${name}`, name]));
  files[`lab/${listName}`] = JSON.stringify(list && { format: 'lockstep-work', ...list });
  writeFiles(root, files);
  const { own, others, otherTexts } = unpackSavedPrograms(root, Object.keys(files), 'ring');
  return [own, others, otherTexts].map((paths) => paths.map((path) => readFileSync(join(root, path), 'utf8')));
}

it('finds the programs of version 2, in the list and beside it', () => {
  const programs = [
    { key: 'ring.python', otherTexts: [1, 'other text'] },
    { key: `folder.ring.${'a'.repeat(16)}.python`, text: 'first' },
    { key: `folder.ring.${'1'.repeat(16)}.python`, text: 'corrected', otherTexts: [] },
    { key: 'bully.python', otherTexts: ['of bully'] },
    { key: 'mutex.python', text: 'of mutex' },
    { key: 'ring.python2', text: 'unknown' },
    { key: ['ring.python'] },
    null,
  ];
  expect(unpack('.lockstep-work.json', { programs })).toEqual([
    ['ring.py', 'first', 'corrected'],
    ['bully.py'],
    ['other text'],
  ]);
});

it('finds the programs of version 3, but no file that was not submitted', () => {
  const programs = [
    { assignment: 'ring', file: 'ring.py', otherTexts: ['old.txt', 'gone.txt', 1] },
    { assignment: 'bully', file: 'bully.py', otherTexts: ['mutex.py'] },
    ...['../../ring.py', 'lockstep-work.json', 1].map((file) => ({ assignment: 'ring', file })),
    { assignment: 'mutex', file: 'gone.py' },
  ];
  expect(unpack('lockstep-work.json', { programs })).toEqual([['ring.py'], ['bully.py'], ['old.txt']]);
});

it.each([null, { programs: {} }, { format: 'other', programs: [{ assignment: 'ring', file: 'ring.py' }] }])(
  'ignores the list %j',
  (list) => expect(unpack('lockstep-work.json', list)).toEqual([[], [], []]),
);
