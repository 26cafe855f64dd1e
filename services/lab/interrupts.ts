/**
 * Handles interrupts: Ctrl-C in the terminal, or a signal from another process.
 *
 * npm and services/lab/lockstep.cjs forward a signal that the terminal has already sent to the whole process group. One interrupt then arrives twice
 * within milliseconds. The duplicate must not end a program that is still undoing its faults.
 */
import { exitCodes } from './failure.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
type Signal = (typeof signals)[number];

const duplicateWindowMs = 200;

/** `again` is true from the second interrupt on, which means that the user does not want to wait. */
export function onInterrupt(handler: (signal: Signal, again: boolean) => void): void {
  let lastSignalMs: number | undefined;
  for (const signal of signals)
    process.on(signal, () => {
      const now = performance.now();
      const again = lastSignalMs !== undefined;
      if (lastSignalMs !== undefined && now - lastSignalMs < duplicateWindowMs) return;
      lastSignalMs = now;
      handler(signal, again);
    });
}

/** Returns an `AbortSignal` that the first interrupt aborts, so that the caller can clean up. The second interrupt ends the process at once. */
export function createInterruptSignal(): AbortSignal {
  const interrupted = new AbortController();
  onInterrupt((signal, again) => (again ? process.exit(exitCodes.interrupted) : interrupted.abort(signal)));
  return interrupted.signal;
}

/** Calls `process.exit` on an interrupt, because the default action of a signal skips the exit handlers. */
export const exitWhenInterrupted = (): void => onInterrupt(() => process.exit(exitCodes.interrupted));
