import { setTimeout as pause } from 'node:timers/promises';

/**
 * Polls `met` until it returns neither undefined nor false, and returns that result. An error of `met` ends the wait.
 * If `what` is a function, it is called at the deadline, so it can describe what was last seen.
 */
export async function until<T>(
  what: string | (() => string),
  met: () => Promise<T | undefined | false> | T | undefined | false,
  withinMs = 45_000,
  everyMs = 20,
): Promise<T> {
  const deadline = performance.now() + withinMs;
  for (;;) {
    const result = await met();
    if (result !== undefined && result !== false) return result;
    if (performance.now() > deadline)
      throw new Error(`not within ${withinMs} ms: ${typeof what === 'string' ? what : what()}`);
    await pause(everyMs);
  }
}

/** Like `until`, and its error includes the last answer. `ask` returns undefined if it has got none. */
export function untilAnswer<T>(
  what: string,
  ask: () => Promise<T | undefined>,
  satisfies: (answer: T) => boolean,
  withinMs = 60_000,
  everyMs = 50,
): Promise<T> {
  let last: T | undefined;
  const met = async (): Promise<T | false> => {
    last = await ask();
    return last !== undefined && satisfies(last) && last;
  };
  return until(() => `${what}; last seen: ${JSON.stringify(last)}`, met, withinMs, everyMs);
}
