/**
 * The states that a search has reached, numbered from 0 in that order. It is a hash table with chaining, which needs 28
 * bytes for a state. Its typed arrays are outside the JavaScript heap, and it grows in small blocks without copying.
 */
import type { Fingerprint } from './fingerprint.ts';

/** A record begins with the four words of the fingerprint. `previous` is the previous state in the same bucket. */
const fields = { parent: 4, step: 5, previous: 6 } as const;
const wordsPerRecord = 7;
const recordsPerBlock = 2 ** 14;
/** The largest search has ten states in a bucket. Comparing them takes far less time than computing one state. */
const bucketCount = 2 ** 20;
const noState = -1;

export class VisitedStates {
  /** The latest state in each bucket. */
  readonly #buckets = new Int32Array(bucketCount).fill(noState);
  readonly #blocks: Int32Array[] = [];
  #size = 0;

  constructor(initial: Fingerprint) {
    this.add(initial, noState, 0);
  }

  get size(): number {
    return this.#size;
  }

  /** Adds a state, unless it is known. `step` is the position of its step among those of `parent`. */
  add(fingerprint: Fingerprint, parent: number, step: number): void {
    const bucket = fingerprint[0] & (bucketCount - 1);
    const previous = this.#buckets[bucket] as number;
    for (let index = previous; index !== noState; index = this.#read(index, fields.previous))
      if (fingerprint.every((word, i) => word === this.#read(index, i))) return;
    const place = this.#size % recordsPerBlock;
    if (place === 0) this.#blocks.push(new Int32Array(recordsPerBlock * wordsPerRecord));
    (this.#blocks.at(-1) as Int32Array).set([...fingerprint, parent, step, previous], place * wordsPerRecord);
    this.#buckets[bucket] = this.#size;
    this.#size += 1;
  }

  parentOf(index: number): number {
    return this.#read(index, fields.parent);
  }

  stepOf(index: number): number {
    return this.#read(index, fields.step);
  }

  #read(index: number, field: number): number {
    const block = this.#blocks[Math.floor(index / recordsPerBlock)] as Int32Array;
    return block[(index % recordsPerBlock) * wordsPerRecord + field] as number;
  }
}
