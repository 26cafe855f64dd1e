/** The URL of an exercise that a release wrote opens the same question, and gives the same answer. */
import { describe, expect, it } from 'vitest';
import { parseUrlState } from '../../services/web/data/state/url-state.ts';
import { answerQuestion } from '../../services/web/views/exercises/answer.ts';
import { parseExerciseUrl } from '../../shared/teaching/exercises/url.ts';
import { readReleased, releasedFiles } from '../helpers/released-files.ts';
import { lockstep } from '../helpers/run-command.ts';

const urls = releasedFiles('*/exercise/urls.jsonl').flatMap((file) =>
  readReleased(file)
    .trimEnd()
    .split('\n')
    .map((line) => ({ ...JSON.parse(line), file })),
);

describe.each(urls)('an exercise in $file: $url', ({ url, summary, command, result }) => {
  it('opens on the page with its answer', () => {
    const question = parseExerciseUrl(parseUrlState(url).exercise);
    const reply = answerQuestion({ ...question, input: question.input });
    expect(reply.is).toBe('answered');
    // A practice question shows the question in place of the summary.
    if (!question.hidesAnswer) expect(reply.summary).toEqual(summary);
  });

  it('has the same result in the terminal', async () => {
    expect(JSON.parse((await lockstep(...command, '--json')).out).result).toMatchObject(result);
  });
});
