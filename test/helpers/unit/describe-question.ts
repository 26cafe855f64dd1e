/** All that a student is told about how a question was read. */
import { calculations, exercises } from '../../../shared/teaching/exercises/index.ts';
import { InputError } from '../../../shared/teaching/exercises/reader/form.ts';
import { describeMistake } from '../../../shared/teaching/exercises/sentences/mistakes.ts';
import { describeRemark } from '../../../shared/teaching/exercises/sentences/remarks.ts';
import { labelVoice, optionVoice } from '../../../shared/teaching/exercises/sentences/voice.ts';

/** As in `clocks 3:00\n3:25 | limit 1h`. A question with `on simulator` or `on real` is typed in a terminal. */
export const parseFields = (question) =>
  Object.fromEntries(
    question.split(' | ').map((field) => {
      const [flag, ...words] = field.split(' ');
      return [flag, JSON.parse(`"${words.join(' ')}"`)];
    }),
  );

function describeReading(typed, { input, readings, remarks, summary, programError }, voice) {
  const fields = Object.entries(input).map(([flag, text]) =>
    flag in typed && flag in readings
      ? `${flag} ${text} (${readings[flag].replaceAll('\n', ' / ')})`
      : `${flag} ${text}`,
  );
  const place = voice === optionVoice ? undefined : 'field';
  return [
    fields.join(' | '),
    ...remarks.flatMap((remark) => {
      const text = describeRemark(remark, voice, place);
      return text === '' ? [] : `remark on ${remark.flag}: ${text}`;
    }),
    // These fields have no reading.
    ...(typed.interval || typed.residual ? [`answer: ${summary[0]}`] : []),
    ...(programError && !place ? [`no program: ${describeMistake(programError, voice)}`] : []),
  ];
}

export function describeQuestion(name, question) {
  const { on, ...typed } = parseFields(question);
  const voice = on === undefined ? labelVoice(name) : optionVoice;
  try {
    return describeReading(
      typed,
      exercises[name]?.prepare(typed, on === 'real') ?? calculations[name].solve(typed),
      voice,
    );
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [`refused ${error.mistake.flag}: ${describeMistake(error.mistake, voice)}`];
  }
}
