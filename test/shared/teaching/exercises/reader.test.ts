/**
 * Questions on both sides of each rule of the reader, with the values that it reads, or the field that it refuses and the
 * correction that it offers. To add one, write a line that begins with `> `, run vitest with `--update`, and read the
 * diff. The results are recorded, so they also show the limits of the reader.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { fields, flagsOf } from '../../../../shared/teaching/exercises/fields.ts';
import { describeQuestion, parseFields } from '../../../helpers/unit/describe-question.ts';

it.each(Object.keys(flagsOf))('reads the questions on %s', async (name) => {
  const file = join(import.meta.dirname, 'questions', `${name}.txt`);
  const questions = readFileSync(file, 'utf8').match(/(?<=^> ).*/gm);
  const blocks = questions.map((question) => [`> ${question}`, ...describeQuestion(name, question)].join('\n  '));
  await expect(`${blocks.join('\n')}\n`).toMatchFileSnapshot(file);
});

it.each(sheetTasks)(
  'names no field that the screen of $number lacks',
  ({ exercise, input, more = flagsOf[exercise] }) => {
    const shown = [...Object.keys(input), ...more];
    const others = flagsOf[exercise].filter((flag) => !shown.includes(flag));
    const recorded = readFileSync(join(import.meta.dirname, 'questions', `${exercise}.txt`), 'utf8');
    const [, ...blocks] = `\n${recorded}`.split('\n> ');
    const onScreen = blocks.filter((block) =>
      Object.keys(parseFields(block.split('\n')[0])).every((flag) => shown.includes(flag)),
    );
    expect(onScreen.length).toBeGreaterThan(5);
    for (const flag of others)
      for (const name of [`“${fields[flag].label}”`, `refused ${flag}:`, `remark on ${flag}:`])
        expect(onScreen.filter((block) => block.includes(name))).toEqual([]);
  },
);

const list = (length, item, joiner = ', ') => Array.from({ length }, (_, i) => item(i + 1)).join(joiner);

it.each([
  ['berkeley', 'clocks', 200, (n) => `1${'\\n'.repeat(n)}2`],
  ['ntp', 'times', 200, (n) => `1, 5, 6, ${'4'.repeat(n)}`],
  ['ntp', 'times', 20, (n) => list(n, () => '1, 5, 6, 4', ';')],
  ['cristian', 'round-trip', 20, (n) => list(n, () => '1s')],
  ['cristian', 'clients', 49, (n) => `${list(n, (i) => `C${i}`)} | round-trip ${list(n, () => '1s')}`],
  ['logical', 'events', 10, (n) => list(n, (i) => `P${i}: e${i}`, ';')],
  ['logical', 'compare', 63, (n) => list(n, (i) => `[${i},0]`)],
])('%s takes %s up to the size %i, and refuses more in a short sentence', (name, flag, limit, write) => {
  expect(describeQuestion(name, `${flag} ${write(limit)}`)[0]).not.toMatch(/^refused/);
  expect(describeQuestion(name, `${flag} ${write(limit + 1)}`)[0]).toMatch(
    new RegExp(`^refused ${flag}: .{1,120}\\w, expected at most \\d+$`),
  );
});
