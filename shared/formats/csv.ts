/** Writes CSV that a spreadsheet may open, quoted as in RFC 4180. */
// This build also runs in Node. The other one needs `Buffer`, which a browser lacks.
import { stringify } from 'csv-stringify/browser/esm/sync';

export type Cells = readonly (string | number)[];

/** A spreadsheet evaluates a text that starts like a formula, even in quotes. An apostrophe in front prevents that. */
export const formatCsv = (rows: readonly Cells[]): string =>
  stringify([...rows], {
    escape_formulas: true,
    // The library overlooks a formula after spaces, which a spreadsheet may remove.
    cast: { string: (text) => (/^\s+[=+\-@]/.test(text) ? `'${text}` : text) },
    // A spreadsheet may take these as separators too.
    quoted_match: /[;\t]/,
  });

/** For a file that another program imports, and whose cells must stay as they are. */
export const formatExactCsv = (rows: readonly Cells[], delimiter: string): string =>
  stringify([...rows], { delimiter });
