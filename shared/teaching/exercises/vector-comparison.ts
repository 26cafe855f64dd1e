/** Compares two vector timestamps that a question gives without their events, as in `[4,2],[3,3]`. */
import { happenedBefore } from '../../algorithms/logical-clocks/vector.ts';
import { InputError, mismatch, parseInteger, splitList } from './input.ts';
import { maxProcesses, maxValue } from './logical-input.ts';

export interface Comparison {
  readonly answer: string;
  readonly reasons: readonly string[];
  readonly result: Readonly<Record<string, unknown>>;
}

export const formatVector = (entries: readonly number[]): string => `(${entries.join()})`;

/** The name of an event has no brackets. */
export const hasVectors = (text: string): boolean => /[[(]/.test(text);

function parseVectors(text: string): readonly [readonly number[], readonly number[]] {
  const [, first, second] = /^[[(]([^\])]*)[\])]\s*(?:(?:,|and)\s*)?[[(]([^\])]*)[\])]$/.exec(text) ?? [];
  if (first === undefined || second === undefined) throw mismatch('compare', text, 'two vectors, such as [4,2],[3,3]');
  const parse = (list: string): readonly number[] =>
    splitList('compare', list.replaceAll(/(?<=\d)\s+(?=\d)/g, ','), 'entries', 2, maxProcesses).map((entry) =>
      parseInteger('compare', entry, 0, maxValue, 'a whole number'),
    );
  const [a, b] = [parse(first), parse(second)];
  if (a.length !== b.length)
    throw new InputError(
      'compare',
      `the vectors have ${a.length} and ${b.length} entries, but each needs one for every process`,
    );
  return [a, b];
}

export function compareVectors(text: string): Comparison {
  const vectors = parseVectors(text.trim());
  const [a, b] = vectors;
  const [first, second] = vectors.map(formatVector);
  const unordered = first === second ? 'equal' : 'concurrent';
  const relation = happenedBefore(a, b) ? 'before' : happenedBefore(b, a) ? 'after' : unordered;
  const sentences = {
    before: [`${first} happened before ${second}.`, 'No entry of the first is larger, and at least one is smaller.'],
    after: [`${second} happened before ${first}.`, 'No entry of the second is larger, and at least one is smaller.'],
    equal: [`${first} and ${second} are equal.`, 'Equal vectors belong to the same event.'],
    concurrent: [`${first} and ${second} are concurrent.`, 'Each has a larger entry, so neither vector is smaller.'],
  } as const;
  const [answer, reason] = sentences[relation];
  const entries = a.map((entry, i) => `${entry} ${entry === b[i] ? '=' : entry < (b[i] ?? 0) ? '<' : '>'} ${b[i]}`);
  return {
    answer,
    reasons: [`${first} and ${second}, entry by entry: ${entries.join(', ')}.`, reason],
    result: { vectors, relation },
  };
}
