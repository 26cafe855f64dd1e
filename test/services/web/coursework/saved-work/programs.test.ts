import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPrograms } from '../../../../../services/web/coursework/saved-work/programs.ts';
import { readReleased } from '../../../../helpers/released-files.ts';
import { browserOn } from '../../../../helpers/unit/saved-work.ts';
import { storageOf } from '../../../../helpers/unit/storage.ts';

it.each([
  [{}, ['ring.py', 'ring.mjs']],
  [{ language: 'javascript' }, ['ring.mjs', 'ring.py']],
  [{ language: 'python', 'passed.ring.javascript': 'B' }, ['ring.mjs', 'ring.py']],
  [{ 'language.ring': 'javascript', 'passed.ring.python': 'A' }, ['ring.mjs', 'ring.py']],
  [{ 'ring.python': ' \n' }, ['ring.mjs']],
  [{ 'ring.python': undefined }, ['ring.mjs']],
  [{ 'ring.python': `\n${readFileSync('services/starter/python/ring.py', 'utf8')}` }, ['ring.mjs']],
])('puts first the program that the lab record takes: %#', (stored, names) => {
  const { drafts } = browserOn(storageOf());
  for (const [key, text] of Object.entries({ 'ring.python': 'A', 'ring.javascript': 'B', ...stored }))
    drafts.write(key, text);
  expect(listPrograms(drafts, 'ring').map(({ name }) => name)).toEqual(names);
});

it.each([
  ['berkeley', 'python', 'fe395f69/assignments/copy-of-berkeley/berkeley.py'],
  ['berkeley', 'javascript', '729c4230/assignments/copy-of-berkeley/berkeley.mjs'],
  ['cristian', 'javascript', '6ff4177/skeletons/javascript/cristian.mjs'],
])('takes no released skeleton of %s in %s for a program, until it is changed', (name, language, file) => {
  const { drafts } = browserOn(storageOf());
  drafts.write(`${name}.${language}`, readReleased(file));
  expect(listPrograms(drafts, name)).toEqual([]);
  drafts.write(`${name}.${language}`, readReleased(file).replace('TODO:', 'done:'));
  expect(listPrograms(drafts, name)).toHaveLength(1);
});
