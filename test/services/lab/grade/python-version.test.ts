import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { mayComeFromVersion } from '../../../../services/lab/grade/python-version.ts';
import { pagePython } from '../../../../services/starter/languages.ts';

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
  ["KeyError: 'ids'", false],
])('%s may come from the version: %s', (line, expected) => expect(mayComeFromVersion(line)).toBe(expected));
