/** Correct programs on random questions of the lab sheet. own-program.slow.test.ts has the first seed. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { drawQuestion, expectAgreement, runOn } from '../../../helpers/unit/sheet-programs.ts';
import { launchInProcess } from '../../../programs/examples.ts';

const seeds = Array.from({ length: 25 }, (_, i) => i + 2);
const others = readdirSync('test/programs/should-pass').filter((name) => name.endsWith('.mjs'));

describe.each(sheetTasks)('$number', (task) => {
  const { exercise } = task;
  const questions = seeds.map((seed) => drawQuestion(task, seed));

  it.each(questions)('has output that agrees with the worked answer to %j', (input) =>
    expectAgreement(exercise, input),
  );

  describe.each(others.filter((name) => name.startsWith(exercise)))('%s', (name) =>
    it.each(questions.slice(0, 6))('ends as expected on %j', (input) => {
      const { account } = runOn(exercise, input, launchInProcess(`should-pass/${name}`));
      expect(account.isCorrect, account.summary.join('\n')).toBe(true);
    }),
  );
});
