import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findOlderPythonError, mayComeFromVersion } from '../../../../services/lab/grade/python-version.ts';
import { pagePython } from '../../../../services/starter/languages.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';

it('names the Python of the web UI', () => {
  const { info } = JSON.parse(readFileSync('node_modules/pyodide/pyodide-lock.json', 'utf8'));
  expect(info.python.split('.', 2).join('.')).toBe(pagePython);
});

it.each(['docs/lecturers.md', 'docs/reference/grading.md'])('%s names only that version', (page) =>
  expect(new Set(readFileSync(page, 'utf8').match(/(?<=python ?)3\.\d+/gi))).toEqual(new Set([pagePython])),
);

it.each([
  ["SyntaxError: f-string: unmatched '['", true],
  ["AttributeError: module 'datetime' has no attribute 'UTC'", true],
  ["AttributeError: type object 'datetime.time' has no attribute 'strptime'", true],
  ["AttributeError: 'int' object has no attribute 'is_integer'", true],
  ["ImportError: cannot import name 'batched' from 'itertools' (unknown location)", true],
  ["AttributeError: 'Ring' object has no attribute 'leader'", false],
  ["AttributeError: 'dict' object has no attribute 'type'", false],
  ["NameError: name 'leadr' is not defined", false],
  ["AttributeError: 'collections.deque' object has no attribute 'new'", true],
  ["AttributeError: 'Counter' object has no attribute 'total'", true],
  ["NameError: name 'ExceptionGroup' is not defined", true],
  ['TypeError: zip() takes no keyword arguments', true],
  ["KeyError: 'ids'", false],
])('%s may come from the version: %s', (line, expected) => {
  expect(mayComeFromVersion(line)).toBe(expected);
  expect(mayComeFromVersion(`ValueError: ${line}`)).toBe(false);
});

it.skipIf(process.platform === 'win32').each([
  ['3.9', ['sh', 'python.sh', 'ring.py'], true],
  ['3.11', 'sh python.sh "ring.py" a.pyc', true],
  [pagePython, 'sh python.sh ring.py', false],
  ['unknown', 'sh python.sh ring.py', false],
  ['3.9', 'sh python.sh ring.mjs', false],
])('asks Python %s for its version, through the command %j', (version, command, isOlder) => {
  const cwd = temporaryFolder();
  writeFiles(cwd, { 'python.sh': `test "$1" = --version && echo Using Python 2.7 && echo Python ${version}.1` });
  const find = (...outputs) => findOlderPythonError(outputs, command, { cwd });
  const found = (line, mayBeVersion) => (isOlder ? { version, line, mayBeVersion } : undefined);
  expect(find('KeyError: 1', 'KeyError: 2\nKeyError: 3\nSyntaxError: a\n  Error')).toEqual(
    found('SyntaxError: a', true),
  );
  expect([find('text', 'KeyError: 1'), find('text')]).toEqual([found('KeyError: 1', false), undefined]);
});
