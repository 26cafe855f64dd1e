/** Puts what the reader says about an exercise's input into the words of the command line. */
import { InputError } from '../../../shared/teaching/exercises/reader/form.ts';
import { describeMistake } from '../../../shared/teaching/exercises/sentences/mistakes.ts';
import { describeRemark, type Remark } from '../../../shared/teaching/exercises/sentences/remarks.ts';
import { optionVoice } from '../../../shared/teaching/exercises/sentences/voice.ts';
import { usageFailure } from '../../common/cli/failure.ts';

/** Reports an invalid input as a usage failure. */
export function readInput<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw usageFailure(`--${error.mistake.flag}: ${describeMistake(error.mistake, optionVoice)}`);
  }
}

export const remarksToJson = (remarks: readonly Remark[]) =>
  remarks.map((remark) => ({ option: remark.flag, kind: remark.kind, text: describeRemark(remark, optionVoice) }));

/** A paragraph that comes first, so that it stands below the command. */
export const formatRemarks = (remarks: readonly Remark[]): readonly string[] =>
  remarks.length === 0 ? [] : [...remarksToJson(remarks).map(({ option, text }) => `--${option}: ${text}`), ''];
