/** Records a few ordinary rounds exactly. The curve of the whole run has too few samples to show their teeth. */

import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { type ClockSegment, errorAt } from '../../runtime/oracle.ts';
import type { CloseUp, Corner } from '../facts/episodes.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

const periodsPerCloseUp = 3;
/** The first round after a change may have more to correct. The next one comes no sooner than this. */
const settlingPeriods = 0.9;
/** A longer time without a round is not ordinary. */
const maxGapPeriods = 1.5;

const decisionKinds: readonly string[] = ['berkeley.round-finished', 'cristian.read', 'marzullo.selected'];

interface Recording {
  readonly fromUs: number;
  readonly corners: Map<number, Corner[]>;
  readonly rounds: { readonly round: number; readonly atUs: number }[];
  widest: CloseUp['widest'];
  lastDecisionUs: number;
}

export class CloseUpExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #segments = new Map<number, ClockSegment>();
  /** The journal's changes when the cluster was last disturbed, and the first decision since then. */
  #changes: unknown;
  #calmSinceUs: number | undefined;
  #recording: Recording | undefined;

  constructor(past: RecentPast) {
    this.#past = past;
  }

  observe(event: HistoryEvent): void {
    const { kind, trueUs } = event;
    if (kind !== 'clock.line' && !decisionKinds.includes(kind)) return;
    this.advanceTo(trueUs);
    if (event.kind === 'clock.line') this.#addSegment(event.node, event);
    else this.#addDecision(event);
  }

  advanceTo(atUs: number): void {
    const { journal, clockLimits } = this.#past;
    const isPartitioned = journal.lastAt('partition')?.healedUs === null;
    // Where the error of the readings decides the limit, a period's drift is too small to be seen.
    const hasTeeth = clockLimits.inSyncUs <= 2 * clockLimits.driftUs;
    if (!hasTeeth || isPartitioned || journal.changes !== this.#changes) {
      this.#changes = journal.changes;
      this.#startAgain();
    }
    if (this.#recording === undefined) return;
    const toUs = this.#recording.fromUs + periodsPerCloseUp * clockLimits.periodUs;
    if (atUs >= toUs) this.#finish(this.#recording, toUs);
  }

  #startAgain(): void {
    this.#calmSinceUs = undefined;
    this.#recording = undefined;
  }

  #addDecision(event: HistoryEvent): void {
    const { setup, clockLimits } = this.#past;
    const { trueUs: atUs } = event;
    const isRound = event.kind === 'berkeley.round-finished';
    if (setup?.clock === 'program' || isRound !== (setup?.clock === 'berkeley')) return;
    this.#calmSinceUs ??= atUs;
    const { lowUs, highUs } = this.#measure(atUs);
    if (highUs - lowUs > clockLimits.inSyncUs) this.#startAgain();
    else if (atUs - this.#calmSinceUs >= settlingPeriods * clockLimits.periodUs) {
      this.#recording ??= this.#begin(atUs);
      this.#recording.lastDecisionUs = atUs;
      if (isRound) this.#recording.rounds.push({ round: event.round, atUs });
    }
  }

  #begin(fromUs: number): Recording {
    const corners = new Map(this.#errorsAt(fromUs).map(([node, us]): [number, Corner[]] => [node, [[fromUs, us]]]));
    return { fromUs, corners, rounds: [], widest: this.#measure(fromUs), lastDecisionUs: fromUs };
  }

  /** Between two corners every clock is a straight line, so the clocks are furthest apart at a corner. */
  #addSegment(node: number, next: ClockSegment): void {
    const before = this.#segments.get(node);
    const recording = this.#recording;
    const corners = recording?.corners.get(node);
    if (recording !== undefined && corners !== undefined && before !== undefined) {
      const endUs = Math.round(errorAt(before, next.trueUs));
      const hasStepped = Math.abs(next.errorUs - endUs) > 1;
      if (hasStepped || next.ratePpm !== before.ratePpm) corners.push([next.trueUs, endUs]);
      if (hasStepped) corners.push([next.trueUs, Math.round(next.errorUs)]);
      this.#widen(recording, next.trueUs);
    }
    this.#segments.set(node, next);
  }

  #widen(recording: Recording, atUs: number): void {
    const now = this.#measure(atUs);
    if (now.highUs - now.lowUs > recording.widest.highUs - recording.widest.lowUs) recording.widest = now;
  }

  #finish(recording: Recording, toUs: number): void {
    const { journal, setup, clockLimits: limits } = this.#past;
    this.#recording = undefined;
    this.#widen(recording, toUs);
    const { fromUs, corners, rounds, widest, lastDecisionUs } = recording;
    const haveRoundsStopped = toUs - lastDecisionUs > maxGapPeriods * limits.periodUs;
    if (setup === null || haveRoundsStopped || widest.highUs - widest.lowUs > limits.inSyncUs) return;
    const lines = this.#errorsAt(toUs).map(([node, us]) => ({
      node,
      corners: [...(corners.get(node) ?? []), [toUs, us] as const],
    }));
    if (lines.length > 1) journal.putCloseUp({ fromUs, toUs, setup, limits, lines, rounds, widest });
  }

  #errorsAt(atUs: number): readonly (readonly [node: NodeId, errorUs: number])[] {
    const { nodes, bars } = this.#past;
    return nodes.flatMap(({ id, role }) => {
      const segment = role !== 'ledger' && bars.stateOf(id) === 'running' ? this.#segments.get(id) : undefined;
      return segment === undefined ? [] : [[id, Math.round(errorAt(segment, atUs as TrueTime))] as const];
    });
  }

  /** The formula is about the members. A device reads the leader at times of its own. */
  #measure(atUs: number): CloseUp['widest'] {
    const errorsUs = this.#errorsAt(atUs).flatMap(([node, us]) => (this.#past.members.includes(node) ? us : []));
    return { atUs, lowUs: Math.min(...errorsUs), highUs: Math.max(...errorsUs) };
  }
}
