/** Column alignment of text tables. */
import { expect, test } from 'vitest';
import { formatTable } from '../../../../shared/core/text/table.ts';

const rows = [
  ['node', 'state', 'ms'],
  ['master', 'up', '120'],
];

test('aligns the first column left and the others right', () =>
  expect(formatTable(rows)).toEqual(['node    state   ms', 'master     up  120']));

test('does not pad a left-aligned last column', () =>
  expect(formatTable(rows, { leftColumns: 3 })).toEqual(['node    state  ms', 'master  up     120']));

test('takes a gap and minimum widths, which a longer cell exceeds', () =>
  expect(formatTable(rows, { gap: '|', minWidths: [2, 7] })).toEqual(['node  |  state| ms', 'master|     up|120']));

test('styles a cell after padding it', () => {
  const style = (cell, row, column) => (row === 1 && column === 1 ? `<${cell}>` : cell);
  expect(formatTable(rows, { style })).toEqual(['node    state   ms', 'master  <   up>  120']);
});

test('accepts no rows, and rows of different lengths', () => {
  expect(formatTable([])).toEqual([]);
  expect(formatTable([['a'], [], ['bb', 'c']])).toEqual(['a', '', 'bb  c']);
});
