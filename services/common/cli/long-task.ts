/**
 * Work that can take long. It shows its progress on a terminal, and Ctrl-C asks it to stop and to print a partial
 * result.
 */
import { setImmediate } from 'node:timers/promises';
import { createInterruptSignal } from './interrupts.ts';
import { createProgressLine, formatProgress } from './progress.ts';

export interface LongTask {
  /** Aborted by the first Ctrl-C. The second ends the process. */
  readonly signal: AbortSignal;
  /**
   * Sets the progress text and, if it is known, the finished fraction of the work. The call is cheap, because a timer
   * draws the line.
   */
  show(text: string, fraction?: number): void;
  /** Prints a line on standard output, above the progress line. */
  print(text: string): void;
  /** Whether a computation should `await pause()`. Node handles no signal and no timer while synchronous code runs. */
  shouldPause(): boolean;
  /** Lets Node handle Ctrl-C and draw the progress line. */
  pause(): Promise<void>;
  /**
   * Ends the effect of `defersInterrupts`. Call it before any work that needs cleaning up. Further calls do nothing.
   */
  handleInterrupts(): void;
  /** Gives signals their default action for the rest of the task. Call it before a write that may block for ever. */
  releaseInterrupts(): void;
}

interface LongTaskOptions {
  readonly json?: boolean | undefined;
  /**
   * Until `handleInterrupts` is called, a signal has its default action and ends the process. This is for work that
   * blocks the thread while it waits for a user's program, because a handler could not run then.
   */
  readonly defersInterrupts?: boolean;
}

/** A quick command shows no progress. */
const firstDrawMs = 500;
const redrawMs = 200;
const pauseEveryMs = 50;

/**
 * Runs `work`, and removes the progress line afterwards. If `task.signal` is aborted, the caller marks its result as
 * partial and sets the exit code `exitCodes.interrupted`.
 */
export async function runLongTask<T>(
  { json, defersInterrupts = false }: LongTaskOptions,
  work: (task: LongTask) => Promise<T>,
): Promise<T> {
  const drawLine = createProgressLine(json);
  const finished = new AbortController();
  const interrupted = new AbortController();
  const { signal } = interrupted;
  let source: AbortSignal | undefined;
  const startMs = performance.now();
  let lastPauseMs = startMs;
  let progress: { readonly text: string; readonly fraction: number | undefined } | undefined;
  let isDrawn = false;

  function handleInterrupts(): void {
    if (source !== undefined) return;
    source = createInterruptSignal(finished.signal);
    source.addEventListener('abort', () => interrupted.abort(source?.reason));
  }

  function draw(): void {
    const elapsedMs = performance.now() - startMs;
    if (progress === undefined || elapsedMs < firstDrawMs) return;
    drawLine(
      signal.aborted
        ? 'Stopping. Press Ctrl-C again to end at once.'
        : formatProgress(progress.text, progress.fraction, elapsedMs),
    );
    isDrawn = true;
  }

  /** After Ctrl-C, the line also holds the `^C` that the terminal has echoed. */
  function clear(): void {
    if (isDrawn || signal.aborted) drawLine('');
    isDrawn = false;
  }

  if (!defersInterrupts) handleInterrupts();
  const timer = setInterval(draw, redrawMs).unref();
  process.once('exit', clear);
  try {
    return await work({
      signal,
      handleInterrupts,
      releaseInterrupts: () => finished.abort(),
      show(text, fraction) {
        progress = { text, fraction };
      },
      print(text) {
        // The terminal echoes `^C` before the signal's handler runs, so the line may hold it already.
        drawLine('');
        console.log(text);
      },
      shouldPause: () => performance.now() - lastPauseMs >= pauseEveryMs,
      async pause() {
        await setImmediate();
        lastPauseMs = performance.now();
      },
    });
  } finally {
    clearInterval(timer);
    process.off('exit', clear);
    clear();
    finished.abort();
  }
}
