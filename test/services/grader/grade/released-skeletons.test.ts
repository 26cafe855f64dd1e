import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { matchSkeletons } from '../../../../services/grader/submissions/by-name.ts';
import { readReleased } from '../../../helpers/released-files.ts';

it.each([
  ['python', 'fe395f69/assignments/copy-of-berkeley/berkeley.py'],
  ['typescript', '729c4230/assignments/copy-of-berkeley/berkeley.mts'],
  ['javascript', '6ff4177/skeletons/javascript/cristian.mjs'],
])('recognises a released skeleton in %s, until it is changed', (language, file) => {
  const today = readFileSync(`services/starter/${language}/${basename(file)}`, 'utf8');
  const texts = [today, readReleased(file), readReleased(file).replace('TODO:', 'done:')];
  expect(texts.map((text) => matchSkeletons([today], () => text)(file))).toEqual([true, true, false]);
});
