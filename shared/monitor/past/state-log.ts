/** What only the snapshots show of the past: the changes of state and of leader, and the spans of injected faults. */
import type { FaultSpan, NumberedTransition, Transition } from '../frames/highlights.ts';
import type { ConsoleEvent } from '../frames/live-frames.ts';
import { retentionUs } from '../frames/rare-events.ts';
import { transitionsBetween } from '../frames/transitions.ts';
import type { Snapshot } from '../snapshot.ts';

const maxTransitions = 100;
const maxFaults = 100;
/** The nodes heal their links within this time of the snapshot in which a partition is first missing. */
const healWithinUs = 500_000;

/** Each list stays the same object until it changes. */
export class StateLog {
  transitions: readonly NumberedTransition[] = [];
  faults: readonly FaultSpan[] = [];
  #lastNumber = 0;
  #lastHealUs = Number.NEGATIVE_INFINITY;
  /** The names of the nodes that a snapshot has shown as running. */
  readonly #seen = new Set<string>();

  /** The events of a `heal` give the exact end of a partition. They can arrive before or after that snapshot. */
  addEvent(event: ConsoleEvent): void {
    if (event.kind !== 'link.shaped' || event.verb !== 'heal') return;
    this.#lastHealUs = event.trueUs;
    this.faults = this.faults.map((span) => (span.toUs === null ? span : this.#endAt(span, span.toUs)));
  }

  #endAt(span: FaultSpan, missingUs: number): FaultSpan {
    const healUs = this.#lastHealUs;
    const isHealed =
      span.fault.verb === 'partition' && healUs > span.fromUs && Math.abs(healUs - missingUs) < healWithinUs;
    return { ...span, toUs: isHealed ? healUs : missingUs };
  }

  addSnapshot(before: Snapshot, after: Snapshot): void {
    for (const transition of transitionsBetween(before.state, after.state))
      if (!this.#isFirstSight(transition)) this.#addTransition(transition, after.atUs);
    if (before.state.faults !== after.state.faults) this.#updateFaults(after);
  }

  /** A node that the console sees for the first time may have run for hours. */
  #isFirstSight(transition: Transition): boolean {
    if (transition.kind !== 'node-state' || transition.state !== 'running') return false;
    const isFirst = !this.#seen.has(transition.name);
    this.#seen.add(transition.name);
    return isFirst;
  }

  #addTransition(transition: Transition, seenUs: number): void {
    this.#lastNumber += 1;
    const added = { ...transition, number: this.#lastNumber, atUs: transition.atUs ?? seenUs };
    this.transitions = [...this.transitions.filter(({ atUs }) => atUs >= seenUs - retentionUs), added].slice(
      -maxTransitions,
    );
  }

  #updateFaults({ atUs, state: { faults, leader } }: Snapshot): void {
    const hasEnded = ({ fault, toUs }: FaultSpan): boolean =>
      toUs === null && faults.every(({ id }) => id !== fault.id);
    const begun = faults.filter(({ id }) => this.faults.every(({ fault }) => fault.id !== id));
    if (begun.length === 0 && !this.faults.some(hasEnded)) return;
    const spans = [
      ...this.faults.map((span) => (hasEnded(span) ? this.#endAt(span, atUs) : span)),
      ...begun.map((fault) => ({ fault, leader, fromUs: Math.min(atUs, fault.sinceUs), toUs: null })),
    ];
    this.faults = spans.filter(
      ({ toUs }, i) => toUs === null || (toUs >= atUs - retentionUs && i >= spans.length - maxFaults),
    );
  }
}
