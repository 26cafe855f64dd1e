/** Rewrites a pasted table as a list: one name and its value on each line. */

const valueWords = 'times?|clocks?|offsets?|values?|readings?|rtts?|trips?|delays?|skews?|timestamps?';
const otherWords = 'names?|nodes?|machines?|computers?|clients?|devices?|process(?:es)?|ids?|local|current|round';
const namesValues = new RegExp(String.raw`\b(?:${valueWords})\b`, 'i');
/** Between spaces, only the words show that `Node Time` is a heading, and `Wall clock` a name. */
const onlyHeadingWords = new RegExp(`^(?:(?:${valueWords}|${otherWords})(?:[ -]|:?$))+$`, 'i');

const isValue = (cell: string): boolean => /^[+-]?\d/.test(cell);

/** Without another separator, a space ends a cell, unless a unit, AM or PM follows it. */
const splitCells = (line: string): readonly string[] =>
  line.split(/[\t,]/.test(line) ? /[\t,]/ : / (?!\()(?:(?<!\d )|(?=[+-]?\d))/).map((cell) => cell.trim());

const isNameAndValue = (line: string): boolean => /^\p{L}[^\t,=:]*[\t,] ?[+-]?\d[^\t,]*$/u.test(line);

function hasHeadingWords(line: string): boolean {
  const cells = line.split(/[\t,]/);
  if (/[\d(]/.test(line)) return false;
  return cells.length === 2 ? namesValues.test(cells[1] ?? '') : onlyHeadingWords.test(line);
}

/** Above rows of a name and a value, a row without a value is a heading, whatever its words are. */
const standsAboveValues = (line: string, rows: readonly string[]): boolean =>
  /^[^\t,\d(]+[\t,][^\t,\d(]+$/.test(line) && rows.length > 1 && rows.every(isNameAndValue);

/** The names stand in the first row, and their values below them. Both rows may begin with a heading. */
function transpose(upper: string, lower: string): string | undefined {
  const names = splitCells(upper).filter(Boolean);
  const cells = splitCells(lower).filter(Boolean);
  const start = cells.findIndex(isValue);
  const values = cells.slice(start);
  const own = names.slice(-values.length);
  const areNames = own.every((name) => (start > 0 ? /^[\p{L}\d][^=:]*$/u : /^\p{L}[^=:]*$/u).test(name));
  const heading = cells.slice(0, start).join(' ');
  const fits = start > 0 ? namesValues.test(heading) : names.length === values.length;
  if (start < 0 || values.length < 2 || own.length < values.length || !fits || !areNames || !values.every(isValue))
    return undefined;
  // A heading with a unit gives that unit to the values.
  return [...(heading.includes('(') ? [heading] : []), ...own.map((name, i) => `${name}=${values[i]}`)].join('\n');
}

/** `onAssumedHeading` gets a first row that is left out although its words are not those of a heading. */
export function flattenTable(text: string, onAssumedHeading?: (row: string) => void): string {
  const lines = text
    .split('\n')
    // Markdown draws the borders of a table.
    .map((line) => line.replaceAll(/^ ?\| ?| ?\| ?$/g, '').replaceAll(/ ?\| ?/g, '\t'))
    .filter((line) => !/^[\s:-]*$/.test(line));
  const [first = '', second = ''] = lines;
  const rest = lines.slice(1);
  if (rest.length === 0) return text;
  if (hasHeadingWords(first.trim()) && rest.every((line) => /\d/.test(line)))
    // In a single row, only the heading shows that a number is a name.
    return rest.length === 1 ? second.trim().replace(/^(\d+)[\t, ]+(?=[+-]?\d)/, '$1=') : rest.join('\n');
  if (standsAboveValues(first.trim(), rest)) {
    onAssumedHeading?.(first.trim());
    return rest.join('\n');
  }
  return (rest.length === 1 && transpose(first, second)) || (text.includes('|') ? lines.join('\n') : text);
}
