import { shorten } from '../../shared/teaching/assignments/trace.ts';

/** A small change of one source file. */
export interface Mutant {
  /** From the project's root, with forward slashes. */
  readonly file: string;
  /** The offsets of the text that is replaced. */
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

export const applyMutant = (source: string, { start, end, replacement }: Mutant): string =>
  source.slice(0, start) + replacement + source.slice(end);

const quote = (code: string): string => shorten(code.replaceAll(/\s+/g, ' '), 120);

export function describeMutant(source: string, { file, start, end, replacement }: Mutant): string {
  const lines = source.slice(0, start).split('\n');
  const place = `${file}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}`;
  return `${place}  ${quote(source.slice(start, end))} -> ${quote(replacement) || 'nothing'}`;
}
