/**
 * The clock of one node: a simulated oscillator, and the corrections on top of it. The corrected value is the
 * disciplined clock. The class also describes the clock to the oracle as clock segments.
 *
 * Simulated and real runtimes use it in the same way; only their source of true time differs. Before a runtime reads
 * the clock at an instant, it must advance the clock past all earlier breakpoints (changes of rate). To record each
 * clock segment, the runtime advances one breakpoint at a time.
 */
import * as disciplined from '../../algorithms/clocks/disciplined.ts';
import * as oscillators from '../../algorithms/clocks/oscillator.ts';
import { boundOf, offsetOf, type SyncState, steadyBoundOf } from '../../algorithms/clocks/sync-state.ts';
import type { LamportTime } from '../../algorithms/logical-clocks/lamport.ts';
import { type Adjustment, formatTerm, type Reading, type Term } from '../../core/protocol.ts';
import {
  type ClockTime,
  type Duration,
  elapsed,
  type MonoTime,
  none,
  type Ppm,
  ppm,
  type RawTime,
  type TrueTime,
} from '../../core/time.ts';
import type { ClockSegment } from '../oracle.ts';

export class VirtualClock {
  readonly #maxFrequency: Ppm | undefined;
  #oscillator: oscillators.Oscillator;
  #discipline: disciplined.CorrectionState = disciplined.noCorrection;
  #advancedTo: TrueTime;
  /**
   * The term of the last segment, with its text. Checkers compare that text for every segment, which is fast if it is
   * the same string.
   */
  #lastTerm: { readonly term: Term; readonly text: string } | undefined;
  /**
   * The readings at `#cachedAt`, which an input and all its events and messages share. Any change of the clock sets
   * `#cachedAt` to NaN.
   */
  #cachedAt = Number.NaN;
  #cachedRaw = 0 as RawTime;
  #cachedClock = 0 as ClockTime;
  #cachedPending: Duration = none;

  /** `maxFrequency` is the largest rate correction, if that is not the default. */
  constructor(oscillator: oscillators.Oscillator, maxFrequency?: Ppm) {
    this.#maxFrequency = maxFrequency;
    this.#oscillator = oscillator;
    this.#advancedTo = oscillator.since;
  }

  get oscillator(): oscillators.Oscillator {
    return this.#oscillator;
  }

  /**
   * The node's clock readings at `at`. The other arguments are passed through, so that each input needs only one
   * object.
   */
  reading(at: TrueTime, mono: MonoTime, random: number, lamport: LamportTime = 0): Reading {
    if (at !== this.#cachedAt) this.#readAt(at);
    const discipline = this.#discipline;
    const pending = this.#cachedPending;
    return {
      mono,
      raw: this.#cachedRaw,
      clock: this.#cachedClock,
      pending,
      slewing: pending === 0 ? ppm(0) : magnitudeOf(discipline.rate),
      frequency: discipline.frequency,
      random,
      lamport,
    };
  }

  /** The value of the disciplined clock at `at`. */
  clockTime(at: TrueTime): ClockTime {
    if (at !== this.#cachedAt) this.#readAt(at);
    return this.#cachedClock;
  }

  /**
   * The raw clock at `at`, or at its next breakpoint if that is earlier. So the result is never more than the raw clock
   * will really show at `at`.
   */
  raw(at: TrueTime): RawTime {
    return this.#raw(Math.min(at, this.#oscillator.nextBreakpoint ?? at) as TrueTime);
  }

  adjust(at: TrueTime, adjustment: Adjustment): void {
    this.#discipline = disciplined.applyAdjustment(this.#discipline, this.#raw(at), adjustment, this.#maxFrequency);
    this.#cachedAt = Number.NaN;
  }

  /** Applies a fault to the oscillator. */
  applyFault(at: TrueTime, fault: oscillators.ClockFault): void {
    const before = this.#raw(at);
    this.#oscillator = oscillators.applyClockFault(this.#oscillator, at, fault);
    this.#cachedAt = Number.NaN;
    this.#discipline = disciplined.carryOverJump(this.#discipline, before, this.#raw(at));
  }

  /**
   * The next instant at which the disciplined clock's rate changes without an input: a breakpoint of the oscillator, or
   * the end of a slew.
   */
  nextBreakpoint(): TrueTime | undefined {
    const slewEndRaw = disciplined.slewEndsAt(this.#discipline, this.#raw(this.#advancedTo));
    const slewEnd = slewEndRaw === undefined ? undefined : oscillators.timeOfReading(this.#oscillator, slewEndRaw);
    const first = Math.min(this.#ifAhead(slewEnd), this.#ifAhead(this.#oscillator.nextBreakpoint));
    return first === Number.POSITIVE_INFINITY ? undefined : (first as TrueTime);
  }

  /** Advances the clock past every breakpoint up to `at`. */
  advanceTo(at: TrueTime): void {
    this.#oscillator = oscillators.advanceOscillator(this.#oscillator, at);
    this.#advancedTo = at;
    this.#cachedAt = Number.NaN;
  }

  /** Discards the corrections when the process dies. The frequency correction survives, because it is persisted. */
  resetCorrections(): void {
    const { frequency } = this.#discipline;
    this.#discipline = { ...disciplined.noCorrection, since: this.#raw(this.#advancedTo), frequency };
    this.#cachedAt = Number.NaN;
  }

  /**
   * The oracle's clock segment from `at` to the next breakpoint: the clock's true error and rate, and the node's
   * estimated offset and error bound.
   */
  segment(at: TrueTime, sync: SyncState): ClockSegment {
    const { raw, clock, pending } = this.reading(at, 0 as MonoTime, 0);
    const drift = oscillators.rateOf(this.#oscillator);
    const slew = disciplined.slewRate(this.#discipline, raw);
    const { frequency } = this.#discipline;
    const steadyUs = steadyBoundOf(sync, { raw });
    const perTrueTime = (rate: Ppm): Ppm => ppm(rate * (1 + drift / 1e6));
    return {
      trueUs: at,
      errorUs: elapsed(at, clock as number as TrueTime),
      ratePpm: ppm(drift + perTrueTime(ppm(slew + frequency))),
      driftPpm: drift,
      frequencyPpm: frequency,
      pendingUs: pending,
      slewing: slew !== 0,
      offsetUs: offsetOf(sync, { pending }) ?? null,
      offsetPpm: sync.leading ? ppm(0) : ppm(-perTrueTime(slew)),
      boundUs: boundOf(sync, { raw }) ?? null,
      boundPpm: perTrueTime(sync.errorBound?.growth ?? ppm(0)),
      steadyUs,
      steadyPpm: steadyUs === undefined ? undefined : perTrueTime(sync.errorBound?.steady?.growth ?? ppm(0)),
      status: sync.status,
      leader: sync.leader ?? null,
      term: sync.term === undefined ? null : this.#textOf(sync.term),
    };
  }

  #textOf(term: Term): string {
    if (this.#lastTerm?.term !== term) this.#lastTerm = { term, text: formatTerm(term) };
    return this.#lastTerm.text;
  }

  /** `at` if the clock has not been advanced to it yet, and otherwise infinity. */
  #ifAhead(at: TrueTime | undefined): number {
    return at !== undefined && at > this.#advancedTo ? at : Number.POSITIVE_INFINITY;
  }

  #raw(at: TrueTime): RawTime {
    return at === this.#cachedAt ? this.#cachedRaw : oscillators.readOscillator(this.#oscillator, at);
  }

  #readAt(at: TrueTime): void {
    const raw = oscillators.readOscillator(this.#oscillator, at);
    this.#cachedAt = at;
    this.#cachedRaw = raw;
    this.#cachedClock = disciplined.readDisciplined(this.#discipline, raw);
    this.#cachedPending = disciplined.pendingCorrection(this.#discipline, raw);
  }
}

const magnitudeOf = (rate: Ppm): Ppm => ppm(Math.abs(rate));
