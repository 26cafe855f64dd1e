/** What a release stored and saved of a student's work on the lab sheet opens. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createRemembered, withoutEmptyFields } from '../../services/web/coursework/saved-work/remembered.ts';
import { readWorkZip } from '../../services/web/coursework/saved-work/zip-reader.ts';
import { notesOf } from '../../services/web/data/storage/notes.ts';
import {
  readReleased,
  readReleasedJson,
  readReleasedLines,
  releasedFiles,
  releasedPath,
} from '../helpers/released-files.ts';
import { lockstep } from '../helpers/run-command.ts';
import { pageOn, storageOf } from '../helpers/unit/storage.ts';

/** The browser's storage of the release that has this file. */
const readStorage = (name: string) => readReleasedJson(`${name.split('/')[0]}/sheet-local-storage.json`);

const tasks = releasedFiles('*/lab-record/tasks.jsonl').flatMap((name) =>
  readReleasedLines(name).map((row) => ({ name, ...row })),
);

it.each(tasks)('$task in $name has its numbers and its answer', async ({ name, task, command, result }) => {
  const stored = new Map(Object.entries(readStorage(name)));
  const input = withoutEmptyFields(createRemembered(pageOn(storageOf(stored))).inputOf({ task }));
  expect(Object.entries(input).map(([flag, text]) => `--${flag}=${text}`)).toEqual(command.slice(2));
  const { code, out } = await lockstep(...command, '--json');
  if (result === null) expect(code).toBe(2);
  else expect(JSON.parse(out).result).toMatchObject(result);
});

it.each(releasedFiles('*/lab-record/*.zip'))('%s has the programs of its browser', async (name) => {
  const { programs } = await readWorkZip(new Blob([readFileSync(releasedPath(name))]));
  const stored = readStorage(name);
  expect(programs.length).toBeGreaterThanOrEqual(4);
  for (const { key, text } of programs) expect(text, key).toBe(stored[`lockstep.code.${key}`]);
});

it.each(releasedFiles('*/report-notes.json'))('%s has its note', (name) => {
  const stored = storageOf(new Map([['lockstep.notes', readReleased(name)]]));
  const isInTab = readReleasedJson(name).version === 1;
  const notes = notesOf(isInTab ? pageOn(storageOf(), stored) : pageOn(stored), 'sample');
  expect(notes.noteOf({ kind: 'election', fromUs: 6_880_000 })).toBe('sols has the highest id.');
  expect(notes.isLeftOut({ kind: 'crash', fromUs: 6_000_000, node: 5 })).toBe(!isInTab);
});
