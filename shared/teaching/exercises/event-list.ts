/** Reads lists of events as questions write them: `a, b and c`, `a -> b` or `e11 ... e17`. */
import { mismatch } from './input.ts';

/** With more, the diagram does not fit on a page. */
export const maxEvents = 60;

/** Splits at spaces and commas, and leaves out the words that only join two items. */
export const splitWords = (text: string): readonly string[] =>
  text
    .split(/[\s,]+/)
    .filter(Boolean)
    .filter((word, i, { length }) => i === 0 || i === length - 1 || !/^(?:and|then|&|-+>|→)$/i.test(word));

/** The names between `e11` and `e17`, or between `a` and `d`. Returns `undefined` if the two are no such series. */
function listNamesBetween(first: string, last: string): readonly string[] | undefined {
  const listBetween = (from: number, to: number, nameOf: (n: number) => string): readonly string[] | undefined =>
    to > from && to - from < maxEvents
      ? Array.from({ length: to - from - 1 }, (_, i) => nameOf(from + 1 + i))
      : undefined;
  if (/^(?:[a-z] [a-z]|[A-Z] [A-Z])$/.test(`${first} ${last}`))
    return listBetween(first.charCodeAt(0), last.charCodeAt(0), String.fromCharCode);
  const [, stem, from = '', to] = /^(.{0,11}?)(\d+) \1(\d+)$/.exec(`${first} ${last}`) ?? [];
  return listBetween(Number(from), Number(to), (n) => `${stem}${`${n}`.padStart(from.length, '0')}`);
}

/**
 * Splits the list of each process into names and dots, and writes out each range. `e1 to e4` and `e1..e4` are ranges.
 *
 * Dots that stand alone are ticks. But `e1 ... e4` is a range if it skips numbers that no other event has, and if the
 * question has no rates: questions with rates are those that need ticks without events.
 */
export function readEventLists(
  texts: readonly string[],
  hasRates: boolean,
): { readonly lists: readonly (readonly string[])[]; readonly remarks: readonly string[] } {
  const typed = texts.map(splitWords);
  const named = new Set(typed.flat());
  const remarks: string[] = [];
  const lists = typed.map((words) =>
    words.flatMap((word, i) => {
      const [first, last] = [words[i - 1], words[i + 1]];
      if (first === undefined || last === undefined || !['to', '...'].includes(word)) return expandWord(word);
      const names = listNamesBetween(first, last);
      if (word === 'to') {
        remarks.push(`${first} to ${last} is read as the events ${[first, ...(names ?? ['"to"']), last].join(', ')}.`);
        return names ?? [word];
      }
      if (hasRates || !/\d$/.test(first) || !names?.length || names.some((name) => named.has(name))) return [word];
      remarks.push(
        `${first} ... ${last} is read as ${names.length + 2} events. For three ticks without an event, write ${first} . . . ${last}.`,
      );
      return names;
    }),
  );
  return { lists, remarks };
}

/** Writes out `e1..e4`. Any other word stays as it is. */
function expandWord(word: string): readonly string[] {
  const [, first, last = ''] = /^([^.]+(?:\.[^.]+)?)\.{2,3}([^.]+(?:\.[^.]+)?)$/.exec(word) ?? [];
  if (first === undefined) return [word];
  const names = listNamesBetween(first, last);
  if (names === undefined) throw mismatch('events', word, `a range of up to ${maxEvents} events, such as e1..e4`);
  return [first, ...names, last];
}
