/**
 * Writes a program's output line by line. If the disk is full, or the reader is gone or too slow, lines are dropped and
 * counted. Otherwise a failed write would crash the program or block it forever.
 */

import { writeSync } from 'node:fs';
import { pluralise } from '../../shared/core/text/plural.ts';

type Write = (file: number, bytes: Uint8Array) => number;

const lostNotice = (lost: number): string =>
  `{"level":"warn","msg":"${pluralise(lost, 'line')} could not be written and ${lost === 1 ? 'was' : 'were'} dropped"}\n`;

export class Printer {
  readonly #file: number;
  readonly #write: Write;
  readonly #render: (line: string) => string;
  #lost = 0;
  /** Whether the last line was only partly written. */
  #isTruncated = false;

  /**
   * `file` is a descriptor: 1 is standard output, 2 standard error. `render` converts each line, including the JSON
   * notice about lost lines.
   */
  constructor(file: number, write: Write = writeSync, render = (line: string): string => line) {
    this.#file = file;
    this.#write = write;
    this.#render = render;
  }

  /** `line` ends in a line feed. */
  write(line: string): void {
    if (this.#lost > 0 && this.#tryWrite(`${this.#isTruncated ? '\n' : ''}${this.#render(lostNotice(this.#lost))}`)) {
      this.#lost = 0;
      this.#isTruncated = false;
    }
    if (this.#lost > 0 || !this.#tryWrite(this.#render(line))) this.#lost += 1;
  }

  #tryWrite(text: string): boolean {
    const whole = Buffer.from(text);
    let rest = whole;
    try {
      while (rest.length > 0) rest = rest.subarray(this.#write(this.#file, rest));
      return true;
    } catch {
      this.#isTruncated ||= rest.length < whole.length;
      return false;
    }
  }
}
