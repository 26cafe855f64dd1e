/**
 * Output that never blocks this process, for a program that also executes commands.
 *
 * Node waits for each write to a terminal, and a Windows console takes none while text is selected. So a child process
 * copies the text to the terminal, and waits in our place. A thread would not do: on Windows it would hold a lock that
 * the main thread needs to read the window's size, and a process cannot exit while its thread waits.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import type { WriteStream } from 'node:tty';
import { copyCommand } from '../../common/platform.ts';

/** Text is dropped while this many bytes wait. */
const maxWaitingBytes = 64 * 1024;
const closeWithinMs = 500;

export class TerminalOutput {
  readonly #stream: WriteStream;
  /** `undefined` if the stream is no terminal, or the child has ended. The stream then gets the text directly. */
  #child: ChildProcess | undefined;

  constructor(stream: WriteStream) {
    this.#stream = stream;
    if (!stream.isTTY) return;
    const [program, ...args] = copyCommand;
    const child = spawn(program, args, { stdio: ['pipe', stream, 'ignore'] });
    child.on('error', () => undefined);
    if (child.pid === undefined) return;
    this.#child = child;
    child.stdin?.on('error', () => undefined);
    child.once('exit', () => (this.#child = undefined)).unref();
    // This comes first, because the terminal's mode cannot be restored while the child waits in a write.
    process.prependOnceListener('exit', () => child.kill('SIGKILL'));
  }

  /** Whether earlier text still waits, because the pipe to the child is full. */
  get isBlocked(): boolean {
    return this.#waitingBytes > 0;
  }

  get #waitingBytes(): number {
    return this.#child?.stdin?.writableLength ?? 0;
  }

  write(text: string): void {
    if (this.#waitingBytes < maxWaitingBytes) (this.#child?.stdin ?? this.#stream).write(text);
  }

  /** Gives the terminal a moment to take the remaining text. Call it before the process exits. */
  close(): Promise<void> {
    const child = this.#child;
    if (child === undefined) return Promise.resolve();
    child.stdin?.end();
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, closeWithinMs);
      child.once('exit', () => resolve(clearTimeout(timer)));
    });
  }
}
