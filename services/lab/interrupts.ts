/**
 * The wish to end: Ctrl-C in the terminal, or a signal from elsewhere.
 *
 * npm passes on what the terminal has told everybody already, and so does the entry: one wish is then heard twice within
 * milliseconds, and must not end a program that is undoing what it did.
 */
import { exitCodes } from './failure.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
type Signal = (typeof signals)[number];

const echoMs = 200;

/** A user who asks twice does not want to wait: `again` says so. */
export function onInterrupt(end: (signal: Signal, again: boolean) => void): void {
  let heardMs: number | undefined;
  for (const signal of signals)
    process.on(signal, () => {
      const now = performance.now();
      const again = heardMs !== undefined;
      if (heardMs !== undefined && now - heardMs < echoMs) return;
      heardMs = now;
      end(signal, again);
    });
}

/** Aborted when the user wants an end, so that what was done can be undone; asked again, the program ends at once. */
export function interruption(): AbortSignal {
  const interrupted = new AbortController();
  onInterrupt((signal, again) => (again ? process.exit(exitCodes.interrupted) : interrupted.abort(signal)));
  return interrupted.signal;
}

/** Ends the program in order: a signal alone would end it without what is to be done at its exit. */
export const exitWhenInterrupted = (): void => onInterrupt(() => process.exit(exitCodes.interrupted));
