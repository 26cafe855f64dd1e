/**
 * What a program prints, a line at a time. Where the disk is full, or the reader is gone or does not read, lines are lost and counted, and
 * the program goes on: a logger that insists on its line would end it, or keep it waiting for ever.
 */
import { writeSync } from 'node:fs';

type Write = (file: number, bytes: Uint8Array) => number;

const lostNotice = (lost: number): string => `{"level":"warn","msg":"${lost} lines could not be written here"}\n`;

export class Printer {
  readonly #file: number;
  readonly #write: Write;
  readonly #render: (line: string) => string;
  #lost = 0;
  /** The last line broke off in the middle. */
  #isCut = false;

  /** `file` is a descriptor: 1 is standard output, 2 standard error. `render` converts each line, including the JSON notice about lost lines. */
  constructor(file: number, write: Write = writeSync, render = (line: string): string => line) {
    this.#file = file;
    this.#write = write;
    this.#render = render;
  }

  /** `line` ends in a line feed. */
  write(line: string): void {
    if (this.#lost > 0 && this.#put(`${this.#isCut ? '\n' : ''}${this.#render(lostNotice(this.#lost))}`)) {
      this.#lost = 0;
      this.#isCut = false;
    }
    if (this.#lost > 0 || !this.#put(this.#render(line))) this.#lost += 1;
  }

  #put(text: string): boolean {
    const whole = Buffer.from(text);
    let rest = whole;
    try {
      while (rest.length > 0) rest = rest.subarray(this.#write(this.#file, rest));
      return true;
    } catch {
      this.#isCut ||= rest.length < whole.length;
      return false;
    }
  }
}
