import { expect, it } from 'vitest';
import { copyCell } from '../../../../services/grader/gradebook/sheet.ts';
import { formatTable, parseNumber, readTable } from '../../../../services/grader/gradebook/table.ts';

const read = (text, encoding = 'utf8') =>
  readTable(Buffer.from(text, encoding), (reason) => {
    throw new Error(reason);
  });

it.each([',', ';', '\t'])('keeps the separator %j and the byte order mark, and counts every kind of line', (mark) => {
  const table = read(`\uFEFFa${mark}"b,,,;;;\t\t\t"\r\n ${mark}\rc${mark}d`);
  expect(table.rows.map(({ line }) => line)).toEqual([1, 3]);
  expect(
    formatTable(
      table,
      table.rows.map(({ cells }) => cells),
    ),
  ).toBe(`\uFEFFa${mark}"b,,,;;;\t\t\t"\nc${mark}d\n`);
});

it.each([
  ['a\nb\né\nc', 'latin1', 'line 3 '],
  ['a\nb', 'utf16le', 'line 1 '],
])('names the line of %j that is in %s', (text, encoding, line) => expect(() => read(text, encoding)).toThrow(line));

it('counts a line break in a cell once', () =>
  expect(read('a,"b\r\nc"\r\n\r\nd').rows.map(({ line }) => line)).toEqual([1, 4]));

it('reads only a whole cell as a number', () =>
  expect(['12,25', '12.25', 'A1', '1st', ''].map(parseNumber)).toEqual([
    12.25,
    12.25,
    Number.NaN,
    Number.NaN,
    Number.NaN,
  ]));

it('protects a formula before the marks, but not the id or a number', () => {
  const cells = ['=id', '  @a', '-1+1', '+a', 'Ana-Bea', '  -12.5  ', '-', '=mark'];
  const changed = cells.filter((cell, i) => copyCell({ idColumn: 0, column: 7 }, { cells }, i) !== cell);
  expect(changed).toEqual(['  @a', '-1+1', '+a']);
});
