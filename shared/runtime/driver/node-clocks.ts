/**
 * Advances a node's clocks from instant to instant, and reports their breakpoints.
 *
 * Time never goes back: if an input arrived before the instant at which the previous input was handled, it counts as
 * arriving at that instant. A breakpoint is an instant at which the clock's rate changes without an input. Each
 * breakpoint is reported with its exact instant, even if nothing else happens then.
 */
import type { ClockFault } from '../../algorithms/clocks/oscillator.ts';
import type { LamportTime } from '../../algorithms/logical-clocks/lamport.ts';
import type { Adjustment, Reading } from '../../core/protocol.ts';
import type { Random } from '../../core/random.ts';
import {
  type ClockTime,
  type Duration,
  later,
  type MonoTime,
  microseconds,
  type Ppm,
  type RawTime,
  type TrueTime,
} from '../../core/time.ts';
import type { Ports } from './ports.ts';
import type { VirtualClock } from './virtual-clock.ts';

export interface ClockSetup {
  /** The clock survives a restart, as does `drift`, the oscillator's drift without any fault. */
  readonly clock: VirtualClock;
  readonly drift: Ppm;
  /** The source of the random number that the protocol gets with each reading. */
  readonly random: Random;
}

export class NodeClocks {
  readonly #clock: VirtualClock;
  readonly #random: Random;
  /** The rate of the monotonic counter, relative to true time. */
  readonly #monoRate: number;
  readonly #ports: Pick<Ports, 'now' | 'wakeAt'>;
  /** Called for each breakpoint, in order. */
  readonly #onBreakpoint: (at: TrueTime) => void;
  #now: TrueTime;
  #nextBreakpoint: TrueTime | undefined;
  /** The number of the wake-up for the next breakpoint. A wake-up with another number is out of date. */
  #wakeUpNumber = 0;

  constructor(setup: ClockSetup, ports: Pick<Ports, 'now' | 'wakeAt'>, onBreakpoint: (at: TrueTime) => void) {
    this.#clock = setup.clock;
    this.#random = setup.random;
    this.#monoRate = 1 + setup.drift / 1e6;
    this.#ports = ports;
    this.#onBreakpoint = onBreakpoint;
    this.#now = ports.now();
    setup.clock.advanceTo(this.#now);
  }

  get now(): TrueTime {
    return this.#now;
  }

  /**
   * Reads all clocks at the current instant. The monotonic counter has the oscillator's configured drift, but no fault
   * affects it.
   */
  read(lamport: LamportTime): Reading {
    return this.#clock.reading(
      this.#now,
      microseconds(this.#now * this.#monoRate) as number as MonoTime,
      this.#random(),
      lamport,
    );
  }

  /** The instant at which the monotonic counter will have advanced by `after`. */
  instantAfter(after: Duration): TrueTime {
    // On a very fast clock a short wait would round to nothing, and a timer that is set again would stop time.
    return later(this.#now, microseconds(Math.max(after / this.#monoRate, Math.min(after, 1))));
  }

  /** The value of the raw clock at the current instant. */
  raw(): RawTime {
    return this.#clock.raw(this.#now);
  }

  /** The value of the disciplined clock. */
  clockTime(at: TrueTime = this.#now): ClockTime {
    return this.#clock.clockTime(at);
  }

  advanceTo(at: TrueTime = this.#ports.now()): void {
    if (this.#nextBreakpoint !== undefined && this.#nextBreakpoint < at) this.#passBreakpoints(at);
    if (at > this.#now) this.#now = at;
  }

  adjust(adjustment: Adjustment): void {
    this.#clock.adjust(this.#now, adjustment);
  }

  applyFault(fault: ClockFault): void {
    this.#clock.applyFault(this.#now, fault);
  }

  /** Schedules a wake-up for the next breakpoint, in place of the previous one. */
  scheduleBreakpoint(): void {
    const wakeUpNumber = ++this.#wakeUpNumber;
    this.#nextBreakpoint = this.#clock.nextBreakpoint();
    if (this.#nextBreakpoint === undefined) return;
    this.#ports.wakeAt(this.#nextBreakpoint, () => {
      if (this.#wakeUpNumber === wakeUpNumber) this.#passBreakpoints(this.#ports.now());
    });
  }

  /** Stops reporting breakpoints. */
  stop(): void {
    this.#wakeUpNumber += 1;
    this.#nextBreakpoint = undefined;
  }

  #passBreakpoints(until: TrueTime): void {
    const clock = this.#clock;
    for (let at = this.#nextBreakpoint; at !== undefined && at <= until; at = clock.nextBreakpoint()) {
      clock.advanceTo(at);
      if (at > this.#now) this.#now = at;
      this.#onBreakpoint(at);
    }
    this.scheduleBreakpoint();
  }
}
