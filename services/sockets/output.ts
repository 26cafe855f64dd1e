/** Joins what the threads of one process write into printable lines. */
import { stripVTControlCharacters } from 'node:util';
import { printableLines } from '../../shared/core/text/printable.ts';
import type { Moment } from './printed-times.ts';

export const maxLines = 2_000;
const maxLineLength = 1_000;
/** Text without a line end appears after this time. */
const unfinishedMs = 500;

interface Unfinished {
  readonly text: string;
  readonly moment: Moment;
  readonly timer: NodeJS.Timeout;
}

/** `isShown` is false after `maxLines`. */
type OnLine = (text: string, moment: Moment, isShown: boolean) => void;

export class ProcessOutput {
  readonly #unfinished = new Map<string, Unfinished>();
  readonly #onLine: OnLine;
  readonly #onLimit: () => void;
  #count = 0;

  constructor(onLine: OnLine, onLimit: () => void) {
    this.#onLine = onLine;
    this.#onLimit = onLimit;
  }

  write(thread: string, text: string, moment: Moment): void {
    const earlier = this.#unfinished.get(thread);
    clearTimeout(earlier?.timer);
    this.#unfinished.delete(thread);
    const lines = `${earlier?.text ?? ''}${text}`
      .split(/[\r\n]/)
      .flatMap((line) => line.match(new RegExp(`.{1,${maxLineLength}}`, 'gsu')) ?? ['']);
    const rest = lines.pop();
    // The line end of `print` is a write of its own, which may come later than the text.
    for (const line of lines)
      this.#show(line, earlier !== undefined && line === earlier.text ? earlier.moment : moment);
    if (rest)
      this.#unfinished.set(thread, { text: rest, moment, timer: setTimeout(() => this.flush(thread), unfinishedMs) });
  }

  /** Shows the thread's unfinished line, such as a prompt, and returns it. */
  flush(thread: string): string {
    const unfinished = this.#unfinished.get(thread);
    if (unfinished === undefined) return '';
    clearTimeout(unfinished.timer);
    this.#unfinished.delete(thread);
    return this.#show(unfinished.text, unfinished.moment);
  }

  flushAll(): void {
    for (const thread of this.#unfinished.keys()) this.flush(thread);
  }

  #show(raw: string, moment: Moment): string {
    const text = printableLines(stripVTControlCharacters(raw)).join().trimEnd();
    if (text === '') return text;
    this.#count += 1;
    this.#onLine(text, moment, this.#count <= maxLines);
    if (this.#count === maxLines + 1) this.#onLimit();
    return text;
  }
}
