/**
 * Temporary storage for data that may not fit into memory. Data is appended, and can be read any number of times.
 *
 * Less than one block stays in memory. More goes to a temporary file, which is unlinked at once, so that even a killed
 * process leaves nothing behind. If the file cannot be written, as in a container with a small /tmp, the rest stays in
 * memory, up to a limit.
 */
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeLines } from '../../../shared/formats/text.ts';
import { Failure, reasonOf } from '../cli/failure.ts';
import { removeFile } from '../held-files.ts';

const blockBytes = 1024 * 1024;
const maxBlocksInMemory = 512;
/** The text of a chunk is small enough for V8 to free it with the short-lived objects. */
export const chunkBytes = 32 * 1024;
/** The most that one UTF-16 code unit needs in UTF-8. */
const maxBytesPerCharacter = 3;

export class Spool {
  readonly #folder: string;
  #file: number | undefined;
  #blocksInFile = 0;
  /** The full blocks that the file could not take. They follow those in the file. */
  #blocksInMemory: Buffer[] = [];
  #block = Buffer.allocUnsafe(blockBytes);
  #used = 0;
  #fileError: unknown;

  constructor(folder: string = tmpdir()) {
    this.#folder = folder;
  }

  /** In bytes. */
  get size(): number {
    return (this.#blocksInFile + this.#blocksInMemory.length) * blockBytes + this.#used;
  }

  /** Text is stored as UTF-8. Throws a `Failure` if there is no room. */
  write(data: string | Uint8Array): void {
    if (typeof data === 'string' && data.length * maxBytesPerCharacter < blockBytes - this.#used) {
      this.#used += this.#block.write(data, this.#used);
      return;
    }
    for (let rest = typeof data === 'string' ? Buffer.from(data) : data; rest.length > 0; ) {
      const part = rest.subarray(0, blockBytes - this.#used);
      this.#block.set(part, this.#used);
      this.#used += part.length;
      rest = rest.subarray(part.length);
      if (this.#used === blockBytes) this.#storeBlock();
    }
  }

  /** The bytes between two positions. A chunk is valid only until the next one is requested. */
  *chunks(from = 0, to: number = this.size): Generator<Uint8Array> {
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let position = from; position < to; ) {
      const block = Math.floor(position / blockBytes);
      const offset = position % blockBytes;
      const length = Math.min(chunkBytes, blockBytes - offset, to - position);
      const chunk =
        this.#file !== undefined && block < this.#blocksInFile
          ? buffer.subarray(0, readSync(this.#file, buffer, 0, length, position))
          : (this.#blocksInMemory[block - this.#blocksInFile] ?? this.#block).subarray(offset, offset + length);
      if (chunk.length === 0) throw new Failure(`a temporary file in ${this.#folder} was truncated`);
      position += chunk.length;
      yield chunk;
    }
  }

  lines(from?: number, to?: number): Iterable<string> {
    return decodeLines(this.chunks(from, to));
  }

  /** Discards the data. */
  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
    this.#blocksInFile = 0;
    this.#blocksInMemory = [];
    this.#used = 0;
  }

  #storeBlock(): void {
    if (this.#fileError === undefined) this.#appendToFile();
    if (this.#fileError !== undefined) {
      if (this.#blocksInMemory.length === maxBlocksInMemory)
        throw new Failure(`a temporary file in ${this.#folder} cannot be written: ${reasonOf(this.#fileError)}`);
      this.#blocksInMemory.push(this.#block);
      this.#block = Buffer.allocUnsafe(blockBytes);
    }
    this.#used = 0;
  }

  #appendToFile(): void {
    try {
      if (this.#file === undefined) {
        const path = join(this.#folder, `.lockstep-${randomUUID()}`);
        this.#file = openSync(path, 'wx+', 0o600);
        removeFile(path);
      }
      for (let written = 0; written < blockBytes; ) written += writeSync(this.#file, this.#block, written);
      this.#blocksInFile += 1;
    } catch (error) {
      this.#fileError = error;
    }
  }
}
