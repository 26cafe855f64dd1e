import { expect, it } from 'vitest';
import { openPackaged, packagedNames } from '../../../../../services/web/coursework/programs/starter-files.ts';
import { readDrop } from '../../../../../services/web/views/code/dropped-files.ts';

const packaged = packagedNames.map(openPackaged);
const drop = (names, editor = {}) =>
  readDrop(
    names.map((name) => new File(['text'], name)),
    { assignments: packaged, shown: 'bully', language: 'python', ...editor },
  );
const keysOf = ({ programs }) => programs.map(({ assignment = '?', language }) => `${assignment}.${language}`);

it.each([
  [['ring.py'], ['ring.python']],
  [['mine.js'], ['bully.javascript']],
  [['mine.txt', 'lockstep.py'], ['bully.python']],
  [['2-ring-mjs.txt'], ['ring.javascript']],
  [
    ['Vector-Clock (1).PY', 'ring.js', 'ring.py'],
    ['vector-clock.python', 'ring.javascript', 'ring.python'],
  ],
  [
    ['ring.py', 'mine.py'],
    ['ring.python', '?.python'],
  ],
  [
    ['ring.py', 'ring (1).py', 'bully.py'],
    ['?.python', '?.python', 'bully.python'],
  ],
])('gives %j to %j', async (names, keys) => expect(keysOf(await drop(names))).toEqual(keys));

it('chooses between two assignments with one file name only if the editor shows one of them', async () => {
  const assignments = [{ ...openPackaged('ring'), key: 'folder.ring' }, ...packaged];
  expect(keysOf(await drop(['ring.py'], { assignments }))).toEqual(['?.python']);
  expect(keysOf(await drop(['ring.py'], { assignments, shown: 'folder.ring' }))).toEqual(['folder.ring.python']);
});

it('names every file that is no program', async () => {
  const others = ['lockstep.py', '._ring.py', 'Ring.java', 'ring.mts'];
  expect((await drop(['ring.py', ...others])).refusals.map(({ name }) => name)).toEqual(others);
});
