/** Fixtures for protocol tests: node ids, terms, clock readings, and a bench that drives a protocol. */
import type { SyncState } from '../../../shared/algorithms/clocks/sync-state.ts';
import type {
  Effect,
  Input,
  Member,
  NodeId,
  Protocol,
  ProtocolTypes,
  Reading,
  Term,
} from '../../../shared/core/protocol.ts';
import { incarnation, nodeId } from '../../../shared/core/protocol.ts';
import {
  type ClockTime,
  type Duration,
  type MonoTime,
  microseconds,
  none,
  ppm,
  type RawTime,
} from '../../../shared/core/time.ts';

export const [one, two, three, four, five] = [1, 2, 3, 4, 5].map(nodeId) as [NodeId, NodeId, NodeId, NodeId, NodeId];
export const us = microseconds;

export const member = (self: NodeId, members: readonly NodeId[] = [one, two, three]): Member => ({
  self,
  incarnation: incarnation(7),
  members,
});
export const term = (node: NodeId, of = 1, number = 1): Term => ({ number, node, incarnation: incarnation(of) });

/** The clock readings at `raw`. The disciplined clock is the raw clock plus the `applied` correction. */
export const reading = (raw: number, applied = 0, pending = 0, slewing = 0): Reading => ({
  mono: raw as MonoTime,
  raw: raw as RawTime,
  clock: (raw + applied) as ClockTime,
  pending: us(pending),
  slewing: ppm(slewing),
  frequency: ppm(0),
  random: 0.5,
  lamport: 0,
});

/** Drives a protocol. Every clock correction is applied at once, like a step. */
export class Bench<P extends ProtocolTypes> {
  readonly #protocol: Protocol<P>;
  state: P['state'];
  effects: readonly Effect<P>[] = [];
  #applied: Duration = none;

  constructor(protocol: Protocol<P>, self: Member) {
    this.#protocol = protocol;
    this.state = protocol.start(self, reading(0)).state;
  }

  step(input: Input<P>, raw: number, now: Reading = reading(raw, this.#applied)): this {
    const { state, effects } = this.#protocol.step(this.state, input, now);
    this.state = state;
    this.effects = effects;
    for (const e of effects)
      if (e.kind === 'adjust-clock') this.#applied = (this.#applied + e.adjustment.by) as Duration;
    return this;
  }

  receive(from: NodeId, message: P['message'], raw: number): this {
    return this.step({ kind: 'message', from, message, departed: raw as RawTime }, raw);
  }
  fireTimer(timer: P['timer'], raw: number): this {
    return this.step({ kind: 'timer', timer }, raw);
  }
  /** Makes the failure detector trust these peers. */
  trust(...peers: readonly NodeId[]): this {
    for (const peer of peers) this.step({ kind: 'trusted', peer, incarnation: incarnation(1) }, 0);
    return this;
  }
  follow(leader: NodeId, of: Term, raw = 0): this {
    return this.step({ kind: 'leader', leader, term: of }, raw);
  }

  /** The sum of all corrections: the offset of the disciplined clock from the raw one. */
  get applied(): Duration {
    return this.#applied;
  }
  get sent(): readonly { readonly to: NodeId; readonly message: P['message'] }[] {
    return this.effects.flatMap((e) => (e.kind === 'send' ? [{ to: e.to, message: e.message }] : []));
  }
  get events(): readonly P['event'][] {
    return this.effects.flatMap((e) => (e.kind === 'emit' ? [e.event] : []));
  }
  get adjustments(): readonly Extract<Effect<P>, { kind: 'adjust-clock' }>['adjustment'][] {
    return this.effects.flatMap((e) => (e.kind === 'adjust-clock' ? [e.adjustment] : []));
  }
  event<K extends P['event']['kind']>(kind: K): Extract<P['event'], { kind: K }> | undefined {
    return this.events.find((e): e is Extract<P['event'], { kind: K }> => e.kind === kind);
  }
  timers(kind: 'set-timer' | 'clear-timer'): readonly P['timer'][] {
    return this.effects.flatMap((e) => (e.kind === kind ? [e.timer] : []));
  }
}

/** The status and the error bound of a node, as a short string. */
export const describeSync = ({ status, errorBound }: SyncState): string =>
  errorBound === undefined ? `${status}, no error bound` : `${status}, ±${errorBound.error}`;

/** Zero values for the fields of a Berkeley report that a test does not use. */
export const zeroReportFields = { origin: 0 as RawTime, arrived: 0 as RawTime, corrected: none, frequency: ppm(0) };
