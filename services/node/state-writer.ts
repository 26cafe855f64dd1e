/**
 * Replaces a node's state file: it flushes a temporary file, and renames it. So a crash leaves a whole file.
 *
 * Each text is the whole state. A newer text therefore makes all waiting ones needless, and no older text may replace it.
 * Every write creates the folder, because the user may have deleted it while the node runs.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { renamePath, retryInBackground, retryWhileHeld } from '../common/held-files.ts';

const folderOptions = { recursive: true, mode: 0o700 } as const;
const fileOptions = { mode: 0o600, flush: true } as const;

interface BackgroundWrite {
  text: string;
  phase: 'waiting' | 'flushing' | 'renaming' | 'failed' | 'ended';
}

export class StateWriter {
  readonly #file: string;
  /** Each kind of write has a temporary file of its own, because both can flush at the same time. */
  readonly #backgroundFile: string;
  /** At most one write runs in the background, and one waits for it. */
  #running: BackgroundWrite | undefined;
  #newest: BackgroundWrite | undefined;
  #newestResult: Promise<void> = Promise.resolve();

  constructor(file: string) {
    this.#file = file;
    this.#backgroundFile = `${file}.next`;
  }

  /** Returns when the text is on disk. Throws the system's error. */
  write(text: string): void {
    this.#endBackgroundWrites();
    const temporaryFile = `${this.#file}.new`;
    retryWhileHeld(() => {
      mkdirSync(dirname(this.#file), folderOptions);
      writeFileSync(temporaryFile, text, fileOptions);
    });
    renamePath(temporaryFile, this.#file);
  }

  /** Resolves when this text or a newer one is on disk. */
  writeInBackground(text: string): Promise<void> {
    if (this.#newest?.phase === 'waiting') {
      this.#newest.text = text;
    } else {
      const write: BackgroundWrite = { text, phase: 'waiting' };
      const run = (): Promise<void> => this.#run(write);
      this.#newest = write;
      this.#newestResult = this.#newestResult.then(run, run);
    }
    return this.#newestResult;
  }

  /** Writes the newest text again if its write has failed. Resolves when it is on disk. */
  async retry(): Promise<void> {
    if (this.#newest?.phase === 'failed') await this.writeInBackground(this.#newest.text);
    else if (this.#newest?.phase !== 'ended') await this.#newestResult;
  }

  /** Returns when the newest text is on disk. */
  finish(): void {
    if (this.#newest !== undefined && this.#newest.phase !== 'ended') this.write(this.#newest.text);
  }

  async #run(write: BackgroundWrite): Promise<void> {
    this.#running = write;
    try {
      await runPhase(write, 'flushing', async () => {
        await mkdir(dirname(this.#file), folderOptions);
        await writeFile(this.#backgroundFile, write.text, fileOptions);
      });
      await runPhase(write, 'renaming', () => rename(this.#backgroundFile, this.#file));
      write.phase = 'ended';
    } catch (error) {
      if (write.phase === 'ended') return;
      write.phase = 'failed';
      throw error;
    }
  }

  #endBackgroundWrites(): void {
    try {
      // A rename in another thread cannot be cancelled. If this thread does it first, the other finds no file.
      if (this.#running?.phase === 'renaming') renamePath(this.#backgroundFile, this.#file);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
    for (const write of [this.#running, this.#newest]) if (write !== undefined) write.phase = 'ended';
  }
}

function runPhase(
  write: BackgroundWrite,
  phase: 'flushing' | 'renaming',
  operation: () => Promise<void>,
): Promise<void> {
  return retryInBackground(async () => {
    if (write.phase === 'ended') return;
    write.phase = phase;
    await operation();
  });
}
