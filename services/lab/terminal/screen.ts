/** Redraws a block of terminal lines in place, without changing the lines above it. */
import type { WriteStream } from 'node:tty';

const cursorUp = (lines: number): string => (lines > 0 ? `\x1b[${lines}A` : '');
const clearToEnd = '\x1b[0J';
const clearAll = '\x1b[2J\x1b[H';
const wrap = { off: '\x1b[?7l', on: '\x1b[?7h' };
const colour = new RegExp(`(${String.fromCharCode(27)}\\[[\\d;]*m)`);

/** The size of a terminal that does not report its size. */
const defaultSize = { rows: 24, columns: 80 };

/**
 * Truncates a line to `columns`, after a whole word, and marks the cut with `...`. All colour codes are kept: without
 * the code that resets a colour, the following text would be coloured too.
 */
export function truncateLine(line: string, columns: number): string {
  const parts = line.split(colour);
  const text = parts.filter((_, i) => i % 2 === 0).join('');
  if (text.length <= columns) return line;
  const mark = ' ...';
  let remaining = text.slice(0, Math.max(0, columns - mark.length + 1)).replace(/ *\S*$/, '').length;
  const shown = parts.map((part, i) => {
    if (i % 2 === 1) return part;
    const kept = part.slice(0, remaining);
    remaining -= kept.length;
    return kept;
  });
  return `${shown.join('')}${mark.slice(0, columns)}`;
}

/**
 * A wide character could wrap a line and make the row count wrong. Other lines leave the terminal's mode alone, because
 * the output may be cut off before it restores the mode.
 */
function preventWrapping(line: string, columns: number): string {
  const maxWidth = line.length + (line.match(/\P{ASCII}/gu)?.length ?? 0);
  return maxWidth < columns && !line.includes('\t') ? line : `${wrap.off}${line}${wrap.on}`;
}

export interface Screen {
  /** The number of lines that can be drawn. The cursor cannot move above the top of the window to redraw more. */
  readonly rows: number;
  readonly columns: number;
  /** `typed` is shown below the lines, with the cursor after it. */
  draw(lines: readonly string[], typed?: string): void;
  clear(): void;
}

export function createScreen(
  stream: Pick<WriteStream, 'write' | 'rows' | 'columns' | 'on'>,
  output: { write(text: string): unknown } = stream,
): Screen {
  let drawn = 0;
  const rows = (): number => (stream.rows || defaultSize.rows) - 1;
  const columns = (): number => stream.columns || defaultSize.columns;
  const clear = (): void => {
    output.write(clearAll);
    drawn = 0;
  };
  // A resized terminal rewraps its lines, so the position of the first drawn line is unknown.
  stream.on('resize', clear);
  return {
    clear,
    get rows() {
      return rows();
    },
    get columns() {
      return columns();
    },
    draw(lines, typed = '') {
      const shown = lines.slice(0, rows()).map((line) => truncateLine(line, columns()));
      const block = [...shown, typed.slice(1 - columns())].map((line) => preventWrapping(line, columns()));
      output.write(`${cursorUp(drawn)}\r${clearToEnd}${block.join('\n')}`);
      drawn = shown.length;
    },
  };
}
