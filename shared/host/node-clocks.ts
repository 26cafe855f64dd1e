/**
 * Advances a node's clocks from instant to instant, and reports their breakpoints.
 *
 * Time never goes back: if an input arrived before the instant at which the previous input was handled, it counts as arriving at that instant. A
 * breakpoint is an instant at which the clock's rate changes without an input. Each breakpoint is reported with its exact instant, even if nothing
 * else happens then.
 */
import type { ClockFault } from '../clocks/oscillator.ts';
import type { LamportTime } from '../logical/lamport.ts';
import type { Adjustment, Reading } from '../protocol.ts';
import type { Random } from '../random.ts';
import { type ClockTime, type MonoTime, microseconds, type Ppm, type TrueTime } from '../time.ts';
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
  readonly #setup: ClockSetup;
  readonly #ports: Pick<Ports, 'now' | 'wakeAt'>;
  /** Called for each breakpoint, in order. */
  readonly #onBreakpoint: (at: TrueTime) => void;
  #now: TrueTime;
  /** The disciplined (corrected) clock at `#cachedAt`. It is cached because every event of an instant reads it. */
  #cachedTime = 0 as ClockTime;
  #cachedAt = Number.NaN;
  #nextBreakpoint: TrueTime | undefined;
  /** The number of the wake-up for the next breakpoint. A wake-up with another number is out of date. */
  #wakeUpNumber = 0;

  constructor(setup: ClockSetup, ports: Pick<Ports, 'now' | 'wakeAt'>, onBreakpoint: (at: TrueTime) => void) {
    this.#setup = setup;
    this.#ports = ports;
    this.#onBreakpoint = onBreakpoint;
    this.#now = ports.now();
    setup.clock.advanceTo(this.#now);
  }

  get now(): TrueTime {
    return this.#now;
  }

  /** Reads all clocks at the current instant. The monotonic counter has the oscillator's configured drift, but no fault affects it. */
  read(lamport: LamportTime): Reading {
    const { clock, drift, random } = this.#setup;
    return clock.reading(this.#now, microseconds(this.#now * (1 + drift / 1e6)) as number as MonoTime, random(), lamport);
  }

  /** The value of the disciplined clock. */
  clockTime(at: TrueTime = this.#now): ClockTime {
    if (at !== this.#cachedAt) this.#cachedTime = this.#setup.clock.clockTime(at);
    this.#cachedAt = at;
    return this.#cachedTime;
  }

  advanceTo(at: TrueTime = this.#ports.now()): void {
    if (this.#nextBreakpoint !== undefined && this.#nextBreakpoint < at) this.#passBreakpoints(at);
    if (at > this.#now) this.#now = at;
  }

  adjust(adjustment: Adjustment): void {
    this.#setup.clock.adjust(this.#now, adjustment);
    this.#cachedAt = Number.NaN;
  }

  applyFault(fault: ClockFault): void {
    this.#setup.clock.applyFault(this.#now, fault);
    this.#cachedAt = Number.NaN;
  }

  /** Schedules a wake-up for the next breakpoint, in place of the previous one. */
  scheduleBreakpoint(): void {
    const wakeUpNumber = ++this.#wakeUpNumber;
    this.#nextBreakpoint = this.#setup.clock.nextBreakpoint();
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
    const { clock } = this.#setup;
    for (let at = this.#nextBreakpoint; at !== undefined && at <= until; at = clock.nextBreakpoint()) {
      clock.advanceTo(at);
      this.#cachedAt = Number.NaN;
      if (at > this.#now) this.#now = at;
      this.#onBreakpoint(at);
    }
    this.scheduleBreakpoint();
  }
}
