/** The numbers that a release remembered for the lab sheet open, and give the same answers. */
import { expect, it } from 'vitest';
import { createRemembered, withoutEmptyFields } from '../../services/web/views/exercises/saved-work/remembered.ts';
import { readReleased } from '../helpers/released-files.ts';
import { commitsSince } from '../helpers/releases.ts';
import { lockstep } from '../helpers/run-command.ts';
import { pageOn, storageOf } from '../helpers/unit/storage.ts';

const read = (commit, name) => readReleased(`${commit}/${name}`);
const tasks = commitsSince('0.7.0').flatMap((commit) =>
  read(commit, 'lab-record/tasks.jsonl')
    .match(/.+/g)
    .map((line) => ({ commit, ...JSON.parse(line) })),
);

it.each(tasks)('$task of $commit', async ({ commit, task, command, result }) => {
  const stored = new Map(Object.entries(JSON.parse(read(commit, 'sheet-local-storage.json'))));
  const input = withoutEmptyFields(createRemembered(pageOn(storageOf(stored))).inputOf({ task }));
  expect(Object.entries(input).map(([flag, text]) => `--${flag}=${text}`)).toEqual(command.slice(2));
  const { code, out } = await lockstep(...command, '--json');
  if (result === null) expect(code).toBe(2);
  else expect(JSON.parse(out).result).toMatchObject(result);
});
