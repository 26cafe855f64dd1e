/**
 * A buffer that retains the newest lines of an endless log, within a memory budget.
 *
 * The budget counts bytes, not lines, because line lengths differ by a factor of a thousand. Text is also the most
 * compact form of an event: the same fields as an object need about four times as much memory.
 */

export interface LinePage {
  readonly lines: readonly string[];
  /**
   * The number of the last line scanned. If no line follows the requested line number, `last` is that number, but at
   * most the number of the newest line.
   */
  readonly last: number;
}

/** The memory that a string and its array slot need in addition to the characters, in bytes. */
const overhead = 32;
/**
 * The buffer may exceed its budget by this factor. Old lines are then evicted in bulk, because removing the first
 * element moves all the others.
 */
const overshootFactor = 1.1;

export class LineBuffer {
  readonly #budget: number;
  #lines: string[] = [];
  /** The number of the oldest retained line. */
  #first = 1;
  #bytes = 0;

  /** `budget` is in bytes of memory. */
  constructor(budget: number) {
    this.#budget = budget;
  }

  /** The number of the newest line, or 0 before the first one. */
  get last(): number {
    return this.#first + this.#lines.length - 1;
  }

  push(line: string): void {
    this.#lines.push(line);
    this.#bytes += memoryOf(line);
    if (this.#bytes > this.#budget * overshootFactor) this.#evictOldest();
  }

  /**
   * Returns the lines after line number `since` for which `wanted` is true: at most `count` lines, and at most
   * `characters` characters in total. The first line is returned even if it alone exceeds `characters`.
   */
  after(
    since: number,
    characters: number,
    count = Number.POSITIVE_INFINITY,
    wanted: (line: string) => boolean = () => true,
  ): LinePage {
    const from = Math.max(since + 1, this.#first) - this.#first;
    const lines: string[] = [];
    let to = from;
    for (let size = 0; to < this.#lines.length && lines.length < count; to++) {
      const line = this.#lines[to] ?? '';
      if (!wanted(line)) continue;
      size += line.length + 1;
      if (size > characters && lines.length > 0) break;
      lines.push(line);
    }
    return { lines, last: to > from ? this.#first + to - 1 : Math.min(since, this.last) };
  }

  /** The earliest line number such that the lines after it total at most `characters`. */
  before(characters: number): number {
    let from = this.#lines.length;
    for (let size = 0; from > 0; from--) {
      size += (this.#lines[from - 1]?.length ?? 0) + 1;
      if (size > characters) break;
    }
    return this.#first + from - 1;
  }

  #evictOldest(): void {
    let evicted = 0;
    for (; this.#bytes > this.#budget && evicted < this.#lines.length; evicted++)
      this.#bytes -= memoryOf(this.#lines[evicted] ?? '');
    this.#lines = this.#lines.slice(evicted);
    this.#first += evicted;
  }
}

/** The memory of a line in bytes. V8 uses one byte per character if all characters fit in one, and two otherwise. */
const memoryOf = (line: string): number => line.length * (/[^ -~]/.test(line) ? 2 : 1) + overhead;
