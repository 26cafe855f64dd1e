/** Gives the lines of standard input to the processes. A process is known by its position on the command line. */
import { createInterface, type Interface } from 'node:readline';
import { isatty } from 'node:tty';
import { isInteractive } from '../common/cli/terminal.ts';

export interface Input {
  /** The process waits for a line. */
  request(process: number, question: string): void;
  /** The process has started or ended, so it waits for no line. */
  reset(process: number): void;
  /** Calls `print`, so that its lines do not mix with what the user is typing. */
  printAbove(print: () => void): void;
  close(): void;
}

/** `undefined` is the end of the input. */
export type Send = (process: number, line: string | undefined) => void;

/** Input without keys, as from a pipe or a file. The process that asked last gets the next line. */
export class LineInput implements Input {
  readonly #send: Send;
  readonly #lines: string[] = [];
  #waiting: number[] = [];
  #input: Interface | undefined;
  /** The system would stop a process in the background that reads the terminal. */
  #hasEnded = isatty(0) && !isInteractive(true, {});

  constructor(send: Send) {
    this.#send = send;
  }

  request(reader: number): void {
    this.#waiting.push(reader);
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

  reset(reader: number): void {
    this.#waiting = this.#waiting.filter((each) => each !== reader);
  }

  printAbove(print: () => void): void {
    print();
  }

  close(): void {
    this.#waiting = [];
    if (this.#input !== undefined) process.stdin.destroy();
  }

  #serve(): void {
    while (this.#waiting.length > 0 && (this.#lines.length > 0 || this.#hasEnded))
      this.#send(this.#waiting.pop() as number, this.#lines.shift());
    if (this.#hasEnded) return;
    // An endless pipe must not fill the memory.
    if (this.#lines.length > 0) this.#input?.pause();
    else this.#input?.resume();
  }
}
