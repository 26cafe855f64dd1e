/**
 * Handles interrupts: Ctrl-C in the terminal, or a signal from another process.
 *
 * npm and services/lab/lockstep.cjs forward a signal that the terminal has already sent to the whole process group. One
 * interrupt then arrives twice within milliseconds. The duplicate must not end a program that is still undoing its
 * faults.
 */
import { exitCodes } from './failure.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
type Signal = (typeof signals)[number];

const duplicateWindowMs = 200;

/**
 * `again` is true from the second interrupt on, which means that the user does not want to wait. `until` restores the
 * default action of the signals, unless an interrupt has arrived, because its duplicate may still follow.
 */
export function onInterrupt(handler: (signal: Signal, again: boolean) => void, until?: AbortSignal): void {
  let interrupts = 0;
  let expectsDuplicate = false;
  function handleSignal(signal: Signal): void {
    if (expectsDuplicate) return;
    expectsDuplicate = true;
    // A computation can block the event loop for longer than the window. Node reads the waiting signals after the
    // timers and before the immediates.
    setTimeout(() => setImmediate(() => (expectsDuplicate = false)), duplicateWindowMs).unref();
    interrupts += 1;
    handler(signal, interrupts > 1);
  }
  for (const signal of signals) process.on(signal, handleSignal);
  until?.addEventListener('abort', () => {
    if (interrupts === 0) for (const signal of signals) process.off(signal, handleSignal);
  });
}

/**
 * Returns an `AbortSignal` that the first interrupt aborts, so that the caller can clean up. The second interrupt ends
 * the process at once.
 */
export function createInterruptSignal(until?: AbortSignal): AbortSignal {
  const interrupted = new AbortController();
  onInterrupt((signal, again) => (again ? process.exit(exitCodes.interrupted) : interrupted.abort(signal)), until);
  return interrupted.signal;
}

/** Calls `process.exit` on an interrupt, because the default action of a signal skips the exit handlers. */
export const exitWhenInterrupted = (): void => onInterrupt(() => process.exit(exitCodes.interrupted));
