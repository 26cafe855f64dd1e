/**
 * Detects a simulated run that would never end. It counts steps (timers, deliveries and faults) and reads no real
 * clock, so a seed always stops at the same step.
 *
 * A run can be endless in two ways. Time stops if steps that take no time keep causing each other. Messages multiply if
 * each causes more than one other. Timers cannot multiply, because a node has only one timer of each name. So the limit
 * on messages starts again whenever a timer or a fault has an effect, and a run that is only busy does not reach it.
 */
import type { Verdict } from '../../checkers/verdict.ts';
import type { TrueTime } from '../../core/time.ts';

/** Ends a run. Its message is a sentence for the user, and the events until `at` are a valid history. */
export class EndlessRunError extends Error {
  readonly reason: 'time-stops' | 'messages-multiply';
  readonly at: TrueTime;
  /** The verdicts so far, if the code that checks the run has added them. */
  verdicts: readonly Verdict[] = [];

  constructor(reason: EndlessRunError['reason'], at: TrueTime) {
    const moment = `at ${at / 1e6} s`;
    super(
      reason === 'time-stops'
        ? `The run never ends, because time stops ${moment}: use a delay, a hold time and timeouts above zero.`
        : `The run was stopped ${moment}, because its messages keep causing more messages.`,
    );
    this.reason = reason;
    this.at = at;
  }
}

/** The settings that let a correct run do more work at once. */
export interface PlannedWork {
  /** The most request-reply pairs between two nodes in one clock round. */
  readonly exchanges?: number;
  /**
   * The number of faults and requests that the run is given. With no delay, all of them may be handled in one instant.
   */
  readonly requests?: number;
  /**
   * Further steps. A user's program has a limit of its own, which should be reached first, because its error names the
   * step.
   */
  readonly steps?: number;
}

export class WorkLimit {
  readonly #maxStepsAtOnce: number;
  readonly #maxAnswers: number;
  #now = 0 as TrueTime;
  #stepsAtOnce = 0;
  #inTransit = 0;
  /** The deliveries that caused a message, since a timer or a fault last had an effect. */
  #answers = 0;
  #step: 'timer' | 'delivery' | 'answered' = 'timer';

  constructor(nodes: number, { exchanges = 0, requests = 0, steps = 0 }: PlannedWork = {}) {
    // This is enough for a whole election or clock round, which needs no timer and, with no delay, no time.
    this.#maxAnswers = 10_000 + steps + nodes * (20 * nodes + 4 * Math.max(8, exchanges));
    this.#maxStepsAtOnce = this.#maxAnswers + 20 * nodes * requests;
  }

  /** Called before each step. Throws an `EndlessRunError` if the run has reached a limit. */
  countStep(at: TrueTime): void {
    if (this.#answers > this.#maxAnswers) throw new EndlessRunError('messages-multiply', this.#now);
    // A link that has held its messages for minutes delivers them all in one instant, and each may get an answer.
    this.#stepsAtOnce = at === this.#now ? this.#stepsAtOnce + 1 : -2 * this.#inTransit;
    if (this.#stepsAtOnce > this.#maxStepsAtOnce) throw new EndlessRunError('time-stops', at);
    this.#now = at;
    this.#step = 'timer';
  }

  /** The current step delivers a message. */
  countDelivery(): void {
    this.#inTransit -= 1;
    this.#step = 'delivery';
  }

  /** `arrives` is false for a message that will cause no delivery. */
  countMessage(arrives = true): void {
    if (arrives) this.#inTransit += 1;
    if (this.#step === 'timer') this.#answers = 0;
    else if (this.#step === 'delivery') {
      this.#answers += 1;
      this.#step = 'answered';
    }
  }

  countEvent(): void {
    if (this.#step === 'timer') this.#answers = 0;
  }
}
