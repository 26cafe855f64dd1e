/**
 * A node's clocks, moved on to one instant at a time, and the bends of their line.
 *
 * Instants never run back: an input that arrived before the last one was handled is taken at that one's instant. A bend, where the
 * rate of the clock changes by itself, is told of with the very instant at which it happened, also where nothing else happens then.
 */
import type { ClockFault } from '../clocks/oscillator.ts';
import type { Adjustment, ClockReadings } from '../protocol.ts';
import type { Random } from '../random.ts';
import { type ClockTime, type MonoTime, microseconds, type Ppm, type TrueTime } from '../time.ts';
import type { Ports } from './ports.ts';
import type { VirtualClock } from './virtual-clock.ts';

export interface Clocks {
  /** What outlives a start: the oscillator, and how fast its crystal runs without any fault. */
  readonly clock: VirtualClock;
  readonly drift: Ppm;
  /** Each reading comes with a number for the protocol to draw from. */
  readonly chance: Random;
}

export class Instruments {
  readonly #clocks: Clocks;
  readonly #ports: Pick<Ports, 'now' | 'wakeAt'>;
  /** Hears of each bend, in order. */
  readonly #bent: (at: TrueTime) => void;
  #now: TrueTime;
  /** What the disciplined clock shows at `#shownAt`: every event of an instant asks for it. */
  #shown = 0 as ClockTime;
  #shownAt = Number.NaN;
  #bendsAt: TrueTime | undefined;
  /** Which of the wakings that were asked for is the one for the next bend. */
  #waking = 0;

  constructor(clocks: Clocks, ports: Pick<Ports, 'now' | 'wakeAt'>, bent: (at: TrueTime) => void) {
    this.#clocks = clocks;
    this.#ports = ports;
    this.#bent = bent;
    this.#now = ports.now();
    clocks.clock.pass(this.#now);
  }

  get now(): TrueTime {
    return this.#now;
  }

  /** All of them at this instant. The counter is of the same crystal as the clock, but no fault can move it. */
  read(): ClockReadings {
    const { clock, drift, chance } = this.#clocks;
    return clock.reading(this.#now, microseconds(this.#now * (1 + drift / 1e6)) as number as MonoTime, chance());
  }

  /** What the disciplined clock shows. */
  shown(at: TrueTime = this.#now): ClockTime {
    if (at !== this.#shownAt) this.#shown = this.#clocks.clock.shown(at);
    this.#shownAt = at;
    return this.#shown;
  }

  moveTo(at: TrueTime = this.#ports.now()): void {
    if (this.#bendsAt !== undefined && this.#bendsAt < at) this.#passBends(at);
    if (at > this.#now) this.#now = at;
  }

  adjust(adjustment: Adjustment): void {
    this.#clocks.clock.adjust(this.#now, adjustment);
    this.#shownAt = Number.NaN;
  }

  disturb(fault: ClockFault): void {
    this.#clocks.clock.disturb(this.#now, fault);
    this.#shownAt = Number.NaN;
  }

  /** The next bend is another one than before. */
  awaitBend(): void {
    const waking = ++this.#waking;
    this.#bendsAt = this.#clocks.clock.nextBend();
    if (this.#bendsAt === undefined) return;
    this.#ports.wakeAt(this.#bendsAt, () => {
      if (this.#waking === waking) this.#passBends(this.#ports.now());
    });
  }

  /** No bend is told of any more. */
  stop(): void {
    this.#waking += 1;
    this.#bendsAt = undefined;
  }

  #passBends(until: TrueTime): void {
    const { clock } = this.#clocks;
    for (let at = this.#bendsAt; at !== undefined && at <= until; at = clock.nextBend()) {
      clock.pass(at);
      this.#shownAt = Number.NaN;
      if (at > this.#now) this.#now = at;
      this.#bent(at);
    }
    this.awaitBend();
  }
}
