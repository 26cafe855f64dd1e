/** Translates between the fields of the page and the options of the command line. */
import { allFlags, fields } from '../../../../shared/teaching/exercises/fields.ts';
import type { Flag, Input } from '../../../../shared/teaching/exercises/types.ts';

/** An empty field is an option that is not given. A new line begins a new item, and a shell's quotes are dropped. */
export const toOptions = (typed: Input): Input =>
  Object.fromEntries(
    allFlags.flatMap((flag) => {
      const { separator = ' ' } = fields[flag];
      const text = (typed[flag] ?? '')
        .trim()
        .replace(/^"([^"]*)"$/, '$1')
        .split(separator === ';' ? /[;\n]/ : '\n')
        .map((line) => (line.trim().endsWith(separator) ? line.trim().slice(0, -1) : line.trim()))
        .filter(Boolean)
        .join(separator);
      return text === '' ? [] : [[flag, text]];
    }),
  );

/** A quotation, which may be the student's own text, or an option with its value, or a word of the command line. */
const commandLineWords = new RegExp(
  String.raw`"(?:[^"\\]|\\.)*"|--(${allFlags.join('|')})\b(?: ("[^"]*"|none|\d(?:\S*\w)?))?|\bflag|, in quotes:`,
  'g',
);

/** Rewrites a sentence of the command line: `write --nodes 0-7` becomes `write 0-7 in “Processes”`. */
export const nameFields = (sentence: string): string =>
  sentence.replaceAll(commandLineWords, (found: string, flag: Flag | undefined, value: string | undefined) => {
    if (flag === undefined) return { flag: 'field', ', in quotes:': ', as in' }[found] ?? found;
    return `${value === undefined ? '' : `${value.replaceAll('"', '')} in `}“${fields[flag].label}”`;
  });
