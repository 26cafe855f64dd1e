/** The URL of an exercise that a release wrote opens the same question, and gives the same answer. */
import { expect, it } from 'vitest';
import { answerQuestion } from '../../services/web/coursework/answers/answer.ts';
import { parseUrlState } from '../../services/web/data/state/url-state.ts';
import { sheetTasks } from '../../shared/teaching/exercises/examples.ts';
import { parseExerciseUrl } from '../../shared/teaching/exercises/url.ts';
import { readReleasedLines, releasedFiles } from '../helpers/released-files.ts';
import { lockstep } from '../helpers/run-command.ts';

/** Most releases wrote the same rows. */
const rows = releasedFiles('*/exercise/urls.jsonl').flatMap(readReleasedLines);
const distinctRows = new Map(rows.map((row) => [JSON.stringify([row.url, row.result]), row]));

it.each([...distinctRows.values()])('$url', async ({ url, result }) => {
  const question = parseExerciseUrl(parseUrlState(url).exercise);
  expect(answerQuestion(question).is).toBe('answered');
  // A task without numbers has those of the lab sheet.
  const example = sheetTasks.find(({ task }) => task === question.task);
  const { input } = Object.keys(question.input).length === 0 ? (example ?? question) : question;
  const flags = Object.entries(input).flatMap(([flag, text]) => (text === '' ? [] : `--${flag}=${text}`));
  const { out } = await lockstep('exercise', question.exercise, ...flags, '--json');
  expect(JSON.parse(out).result).toMatchObject(result);
});
