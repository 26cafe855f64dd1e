/** Measures the writes that a node must wait for, and says once that the disk is slow. */
import { describeDuration } from '../../../shared/core/text/duration.ts';
import { milliseconds } from '../../../shared/core/time.ts';
import { trueNow } from '../../common/clock.ts';
import type { Logger } from '../../common/log.ts';

const slowWrite = milliseconds(500);

export class DiskWatch {
  readonly #log: Logger;
  readonly #nowUs: () => number;
  /** When the last write ended, if it was slow. */
  #slowUntilUs: number | undefined;
  #hasWarned = false;

  constructor(log: Logger, nowUs: () => number = trueNow) {
    this.#log = log;
    this.#nowUs = nowUs;
  }

  measure(write: () => void): void {
    const beganUs = this.#nowUs();
    write();
    const forUs = this.#nowUs() - beganUs;
    const isSlow = forUs > slowWrite;
    // One slow write proves nothing, because the process may have been paused during it.
    if (isSlow && this.#slowUntilUs !== undefined && !this.#hasWarned) {
      this.#hasWarned = true;
      const text = `the disk is slow, or another program holds the state file: saving the state took ${describeDuration(forUs)}, and this node must wait for that before it answers`;
      this.#log.warn({ forUs }, text);
    }
    this.#slowUntilUs = isSlow ? beganUs + forUs : undefined;
  }

  /** Whether the warning covers a stall that has just ended. */
  explainsStall(forUs: number): boolean {
    return this.#hasWarned && this.#slowUntilUs !== undefined && this.#nowUs() - this.#slowUntilUs < forUs;
  }
}
