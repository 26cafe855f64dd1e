import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pagePython } from '../../../../services/starter/languages.ts';

it('names the Python of the web UI', () => {
  const { info } = JSON.parse(readFileSync('node_modules/pyodide/pyodide-lock.json', 'utf8'));
  expect(info.python.split('.', 2).join('.')).toBe(pagePython);
});

it.each(['docs/lecturers.md', 'docs/reference/grading.md'])('%s names only that version', (page) =>
  expect(new Set(readFileSync(page, 'utf8').match(/(?<=python ?)3\.\d+/gi))).toEqual(new Set([pagePython])),
);
