/** A limit on real time that leaves out the time in which the computer slept. */

const tickMs = 250;
/** A longer gap between two ticks counts only this much. */
const maxGapMs = 2_000;

export interface TimeLimit {
  readonly signal: AbortSignal;
  cancel(): void;
}

export function startTimeLimit(limitMs: number): TimeLimit {
  const reached = new AbortController();
  let timer: NodeJS.Timeout;
  function wait(leftMs: number): void {
    const beganMs = performance.now();
    const tick = (): void => {
      const passedMs = Math.min(performance.now() - beganMs, maxGapMs);
      if (passedMs >= leftMs) reached.abort();
      else wait(leftMs - passedMs);
    };
    timer = setTimeout(tick, Math.min(leftMs, tickMs)).unref();
  }
  wait(limitMs);
  return { signal: reached.signal, cancel: () => clearTimeout(timer) };
}
