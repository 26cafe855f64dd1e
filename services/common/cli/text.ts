/** Colours text, and breaks it into lines that fit the terminal. */
import { stripVTControlCharacters, styleText } from 'node:util';

export type Style = Parameters<typeof styleText>[0];
/** Applies a style to text, or returns it unchanged if colours are off. */
export type Paint = (style: Style, text: string) => string;
/** `styleText` checks the stream, NO_COLOR and FORCE_COLOR itself. */
export const coloured: Paint = (style, text) => styleText(style, text, { stream: process.stdout });

/** The room for a block of text. */
export interface Layout {
  readonly columns: number;
  readonly rows: number;
  readonly paint: Paint;
}

/** A pipe has no width, so it gets that of a standard terminal. Lines of more than 120 characters are hard to read. */
export const outputColumns = (): number => Math.min(process.stdout.columns || 80, 120);

/**
 * Breaks text at its spaces, into lines of at most `columns`. A longer word gets a line of its own, and
 * a number stays with its unit. Later lines start with `indent`, by default two spaces more than the first.
 */
export function wrapLine(text: string, columns: number, indent = `${/^ */.exec(text)?.[0]}  `): readonly string[] {
  const [first = '', ...words] =
    text.replace(/[\r\n]+/g, ' ').match(/ *(?:[^ ]*\d (?:[mµ]?s|ppm)\b[^ ]*|[^ ]+)/g) ?? [];
  const lines = [first];
  for (const word of words) {
    const longer = `${lines.at(-1)}${word}`;
    if (stripVTControlCharacters(longer).length <= columns) lines[lines.length - 1] = longer;
    else lines.push(`${indent}${word.trimStart()}`);
  }
  return lines;
}

/** A terminal would break a long line in the middle of a word. A program that reads a pipe gets the lines whole. */
export const wrapForTerminal = (lines: readonly string[]): readonly string[] =>
  process.stdout.isTTY ? lines.flatMap((line) => wrapLine(line, process.stdout.columns || 80)) : lines;
