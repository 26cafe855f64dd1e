/** Redraws a block of terminal lines in place, without changing the lines above it. */
import type { WriteStream } from 'node:tty';

const cursorUp = (lines: number): string => (lines > 0 ? `\x1b[${lines}A` : '');
const clearToEnd = '\x1b[0J';
const clearAll = '\x1b[2J\x1b[H';
/** Wrapping is turned off while drawing. A wide character could otherwise wrap a line and make the row count wrong. */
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

export interface Screen {
  /** The number of lines that can be drawn. The cursor cannot move above the top of the window to redraw more. */
  readonly rows: number;
  readonly columns: number;
  draw(lines: readonly string[]): void;
  clear(): void;
}

export function createScreen(stream: Pick<WriteStream, 'write' | 'rows' | 'columns' | 'on'>): Screen {
  let drawn = 0;
  const rows = (): number => (stream.rows || defaultSize.rows) - 1;
  const columns = (): number => stream.columns || defaultSize.columns;
  const clear = (): void => {
    stream.write(clearAll);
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
    draw(lines) {
      const shown = lines.slice(0, rows()).map((line) => truncateLine(line, columns()));
      stream.write(
        `${wrap.off}${cursorUp(drawn)}\r${clearToEnd}${shown.map((line) => `${line}\n`).join('')}${wrap.on}`,
      );
      drawn = shown.length;
    },
  };
}
