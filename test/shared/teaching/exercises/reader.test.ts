/**
 * Questions on both sides of each rule of the reader, with the values that it reads, or the field that it refuses and the
 * correction that it offers. To add one, write a line that begins with `> `, run vitest with `--update`, and read the
 * diff. The results are recorded, and model-labelled as right.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { flagsOf } from '../../../../shared/teaching/exercises/fields.ts';
import { describeQuestion } from '../../../helpers/unit/describe-question.ts';

it.each(Object.keys(flagsOf))('reads the questions on %s', async (name) => {
  const file = join(import.meta.dirname, 'questions', `${name}.txt`);
  const questions = readFileSync(file, 'utf8').match(/(?<=^> ).*/gm);
  const blocks = questions.map((question) => [`> ${question}`, ...describeQuestion(name, question)].join('\n  '));
  await expect(`${blocks.join('\n')}\n`).toMatchFileSnapshot(file);
});
