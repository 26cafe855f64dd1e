/** Types each example that a refusal gives, for all the questions in `questions/`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { flagsOf } from '../../../../shared/teaching/exercises/fields.ts';
import { calculations, exercises } from '../../../../shared/teaching/exercises/index.ts';
import { InputError } from '../../../../shared/teaching/exercises/reader/form.ts';
import { normalise } from '../../../../shared/teaching/exercises/reader/list.ts';
import { describeMistake } from '../../../../shared/teaching/exercises/sentences/mistakes.ts';
import { ntpOrder } from '../../../../shared/teaching/exercises/sentences/questions.ts';
import { optionVoice } from '../../../../shared/teaching/exercises/sentences/voice.ts';
import { parseFields } from '../../../helpers/unit/describe-question.ts';

function findMistake(name, { on, ...typed }) {
  try {
    if (name in exercises) exercises[name].prepare(typed, on === 'real');
    else calculations[name].solve(typed);
  } catch (error) {
    if (error instanceof InputError) return error.mistake;
    throw error;
  }
}

const markingVoice = { ...optionVoice, literal: (text) => `«${text}»`, setting: (flag, text) => `«${flag}|${text}»` };
const value = String.raw`[^\s«]*\d(?:\S*[^\s,.:)])?(?: (?:ms|s|min|ppm|\d\d:\d\d:\d\d)\b)?`;
const unmarked = new RegExp(`(?<=(?:write|as in|such as) (?:.*(?:,| or|, and) )?)${value}`, 'g');

/** Some examples only show a notation. The others are meant for this very question. */
function listExamples(mistake) {
  const sentence = describeMistake(mistake, markingVoice).replace(ntpOrder, '');
  const blanked = sentence.replaceAll(/«.*?»/g, (text) => '_'.repeat(text.length));
  return [...sentence.matchAll(/(?<=«).*?(?=»)/g), ...blanked.matchAll(unmarked)].map(({ 0: found, index }) => {
    const [text, flag = mistake.flag] = found.split('|').toReversed();
    return {
      flag,
      text,
      isNotation: /such as(?!.*write)|and add «$/.test(sentence.slice(0, index)) || text.startsWith('NAME='),
    };
  });
}

/** The example in place of the whole field, and in place of each value that the refusal names. */
function listAttempts(typed, mistake, { flag, text }) {
  const field = normalise(typed[flag] ?? '');
  const inPlace = mistake.found ? [field.replace(mistake.found, () => text)] : [];
  // One meaning may change several fields.
  const others = mistake.meanings?.find((fields) => fields?.[flag] === text);
  return [text, ...inPlace].map((each) => ({ ...typed, ...others, [flag]: each }));
}

/** With these refusals, the example was read, but its value does not suit the rest of the question. */
const aboutTheRest = [
  'count',
  'no-sign',
  'half-of-day',
  'early-reply',
  'undecided-limit',
  'initiator-down',
  'no-late-crash',
  'not-crashed',
  'other-processes',
  'unknown-name',
  'signed-clock',
  'ntp-order',
];
/** These values have a second mistake under a reading. The round trip beside the time of day 3.30 has no unit. */
const wrongTwice = ['1,5ms', '140 134.25 -6', '3, 10s; 5, 16', '123.456.789,25; 5', '3.30'];

it.each(Object.keys(flagsOf))('the examples in the refusals of %s are accepted', (name) => {
  const file = readFileSync(join(import.meta.dirname, 'questions', `${name}.txt`), 'utf8');
  const questions = file.match(/(?<=^> ).*/gm).map(parseFields);
  const valid = questions.filter((typed) => findMistake(name, typed) === undefined);
  const fitsValidQuestion = ({ flag, text }) =>
    valid.some((typed) =>
      [text, typed[flag]?.replace(/[^,;]+$/, text), typed[flag]?.replace(/\w+/, text)].some(
        (each) => each?.includes(text) && findMistake(name, { ...typed, [flag]: each }) === undefined,
      ),
    );
  const results = questions.flatMap((typed) => {
    const mistake = findMistake(name, typed);
    return (mistake === undefined || wrongTwice.includes(typed[mistake.flag]) ? [] : listExamples(mistake)).map(
      (example) => {
        const next = listAttempts(typed, mistake, example).map((attempt) => findMistake(name, attempt));
        // A question may have the same mistake in another value.
        const isSolved = (other) =>
          other === undefined ||
          (other.kind === mistake.kind &&
            (other.flag !== mistake.flag || (other.found !== mistake.found && !example.text.includes(other.found))));
        const isAccepted =
          next.some(isSolved) ||
          aboutTheRest.includes(next.at(-1).kind) ||
          (example.isNotation && fitsValidQuestion(example));
        return (
          isAccepted ||
          `${JSON.stringify(typed)} (${mistake.kind}) advises ${example.text}, which gives ${next.at(-1).flag} ${next.at(-1).kind}`
        );
      },
    );
  });
  expect(results).not.toEqual([]);
  expect(results.filter((result) => result !== true)).toEqual([]);
});
