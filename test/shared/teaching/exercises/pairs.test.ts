/** The examples of the rules that divide a list into labels and values. */
import { expect, it } from 'vitest';
import { findPairs, splitEntries } from '../../../../shared/teaching/exercises/reader/list.ts';

const certain = { isCertain: true, isLikely: true };
const possible = { isCertain: false, isLikely: false };

it.each([
  ['K -> 140', certain],
  ['1 -> 140, 2 -> 134', certain],
  ['K, 140; L, 134', certain],
  ['3, 7:10; 5, 7:16', certain],
  ['1, 140; 2, 134', { isCertain: false, isLikely: true }],
  ['1 -> 3\n2 -> 4', { isCertain: true, isLikely: false }],
  ['3,5s; 4,5s', possible],
  ['3, 140; 7, 134', possible],
  ['3 -> 140\n7 -> 134', possible],
  ['4 -> 12, 2 -> 8', possible],
])('finds pairs in %j', (text, expected) => expect(findPairs(splitEntries(text))).toMatchObject(expected));

it.each(['3, 140; 7, 134; 146', '3, 140; 3, 134', '1, 2\n3, 4', '140, 134\n146, 148'])('finds no pairs in %j', (text) =>
  expect(findPairs(splitEntries(text))).toBeUndefined(),
);

it('takes any numbers before an arrow as labels, if the labels are ids', () =>
  expect(findPairs(splitEntries('4 -> 12, 2 -> 8'), true)).toMatchObject(certain));
