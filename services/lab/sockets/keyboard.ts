/** Gives each line of standard input to a process that waits for one. */
import { createInterface, type Interface } from 'node:readline';
import { isatty } from 'node:tty';
import { isInteractive } from '../terminal/terminal.ts';

export interface Reader {
  /** Tells the user who gets the next line. */
  readonly prompt: string;
  /** `undefined` is the end of the input. */
  receive(line: string | undefined): void;
}

export class Keyboard {
  readonly isTerminal = isInteractive(isatty(0), {});
  /** The last one gets the next line, because its prompt is the last on the screen. */
  #readers: Reader[] = [];
  readonly #lines: string[] = [];
  #input: Interface | undefined;
  /** The system would stop a process in the background that reads the terminal. */
  #hasEnded = isatty(0) && !this.isTerminal;

  request(reader: Reader): void {
    this.#readers.push(reader);
    if (!this.#hasEnded)
      this.#input ??= createInterface({ input: process.stdin, terminal: false })
        .on('line', (line) => {
          this.#lines.push(line);
          this.#serve();
        })
        .on('close', () => {
          this.#hasEnded = true;
          this.#serve();
        });
    this.#serve();
  }

  cancel(readers: readonly Reader[]): void {
    const last = this.#readers.at(-1);
    this.#readers = this.#readers.filter((reader) => !readers.includes(reader));
    if (last !== this.#readers.at(-1)) this.#serve();
  }

  close(): void {
    this.#readers = [];
    if (this.#input !== undefined) process.stdin.destroy();
  }

  #serve(): void {
    while (this.#readers.length > 0 && (this.#lines.length > 0 || this.#hasEnded))
      this.#readers.pop()?.receive(this.#lines.shift());
    const next = this.#readers.at(-1);
    if (next !== undefined && this.isTerminal) console.error(next.prompt);
    // An endless pipe must not fill the memory.
    if (this.#lines.length > 0) this.#input?.pause();
    else if (!this.#hasEnded) this.#input?.resume();
  }
}
