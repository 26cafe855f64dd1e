/** Formats rows of text as a table with aligned columns, for output in a fixed-width font. */

interface TableOptions {
  /** The number of leading columns that are aligned left. The others are aligned right. Default: 1. */
  readonly leftColumns?: number;
  /** The text between two columns. Default: two spaces. */
  readonly gap?: string;
  /** Minimum widths of the leading columns. */
  readonly minWidths?: readonly number[];
  /** Applied to each cell after padding, so that colour codes do not count towards the width. */
  readonly style?: (cell: string, row: number, column: number) => string;
}

/** Returns one line for each row. A left-aligned cell at the end of a row is not padded. */
export function formatTable(
  rows: readonly (readonly string[])[],
  { leftColumns = 1, gap = '  ', minWidths = [], style = (cell) => cell }: TableOptions = {},
): readonly string[] {
  const widths = [...minWidths];
  for (const cells of rows) {
    for (const [column, cell] of cells.entries()) widths[column] = Math.max(widths[column] ?? 0, cell.length);
  }
  const pad = (cell: string, column: number, isLast: boolean): string => {
    if (column >= leftColumns) return cell.padStart(widths[column] ?? 0);
    return isLast ? cell : cell.padEnd(widths[column] ?? 0);
  };
  return rows.map((cells, row) =>
    cells.map((cell, column) => style(pad(cell, column, column === cells.length - 1), row, column)).join(gap),
  );
}
