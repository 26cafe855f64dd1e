/**
 * What the text log says about a node's own clock: how far it moves, for how long, and when it is synchronised. It uses
 * only the node's own estimates and the faults that were injected into it, and never true time.
 */

import { decodeReason, type Reason } from '../../../shared/core/reasons.ts';
import { describeAge, describeDuration } from '../../../shared/core/text/duration.ts';
import { type Duration, seconds } from '../../../shared/core/time.ts';
import { keepsJumping } from '../../../shared/runtime/clock-agreement.ts';
import type { ClockLimits } from '../../../shared/runtime/clock-limits.ts';
import { type ClockRecord, updateClockRecord } from '../../../shared/runtime/clock-record.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { slewAt } from '../../../shared/runtime/oracle.ts';
import { waitsForMember } from '../../../shared/runtime/sentences/clock-agreement.ts';
import { isFar } from '../../../shared/runtime/sentences/sync-status.ts';
import { debug, info, isCorrection, type LogLine } from './log-lines.ts';

type Segment = EventOf<'clock.line'>;

/** The reasons why a clock runs without corrections for a moment after an election. */
const leaderChanges: readonly Reason['kind'][] = ['leader-changed', 'stepped-down', 'took-over'];

/** Every jump disrupts the clocks for a round or two, and the line about the move explains that better. */
const shortDisruption = { atLeast: seconds(10), periods: 3 };

/** A frozen or fast clock needs a large correction in every round. Only the first ones are announced. */
const maxMovesInARow = 2;

export class ClockStory {
  #record: ClockRecord = {};
  #largeInARow = 0;
  /** A large correction that has no line yet. It is overdue once another correction has followed it. */
  #move: { readonly by: Duration; readonly isOverdue: boolean } | undefined;
  #isMoving = false;
  #disruption: { readonly since: number; readonly line: LogLine } | undefined;
  /** Whether the reader has last been told that the clock is off. */
  #isSaidToBeOff = false;

  readonly #limitsNow: () => ClockLimits;

  constructor(limitsNow: () => ClockLimits) {
    this.#limitsNow = limitsNow;
  }

  /** Takes each event with its usual line, and returns the line to log. */
  retell(event: HistoryEvent, line: LogLine): LogLine {
    this.#record = updateClockRecord(this.#record, event);
    if (event.kind === 'berkeley.round-refused' && this.#record.awaitsMember) return { ...line, text: waitsForMember };
    if (event.kind === 'clock.status') return this.#handleStatus(event, line);
    if (event.kind === 'clock.line') return this.#handleSegment(event) ?? line;
    if (event.kind === 'clock.fault') this.#largeInARow = 0;
    if (!isCorrection(event)) return line;
    this.#largeInARow = this.#isFar(event.by) ? this.#largeInARow + 1 : 0;
    const isNews = this.#isFar(event.by) && this.#largeInARow <= maxMovesInARow && line.level === 'debug';
    if (this.#move !== undefined)
      this.#move = { by: (this.#move.by + (isNews ? event.by : 0)) as Duration, isOverdue: true };
    else if (isNews) this.#move = { by: event.by, isOverdue: false };
    return line;
  }

  #isFar(offsetUs: number | null): boolean {
    return isFar(offsetUs, this.#limitsNow().inSyncUs);
  }

  #handleStatus({ status, why, trueUs }: EventOf<'clock.status'>, line: LogLine): LogLine {
    this.#disruption = status === 'disrupted' ? { since: trueUs, line } : undefined;
    if (status === 'synchronized') return debug('knows its offset, within an error bound');
    if (status === 'disrupted' || leaderChanges.includes(decodeReason(why).kind)) return debug(line.text);
    this.#isSaidToBeOff = true;
    return line;
  }

  #handleSegment(segment: Segment): LogLine | undefined {
    if (this.#move !== undefined) return this.#announceMove(this.#move, segment);
    const disruption = this.#disruption;
    const shortUs = Math.max(shortDisruption.atLeast, shortDisruption.periods * this.#limitsNow().periodUs);
    if (disruption !== undefined && segment.trueUs - disruption.since > shortUs) {
      this.#disruption = undefined;
      this.#isSaidToBeOff = true;
      return disruption.line;
    }
    if (this.#isFar(segment.pendingUs)) return undefined;
    const hasArrived = this.#isMoving;
    this.#isMoving = false;
    // Readings that always fall between the same two jumps agree with each other.
    if (keepsJumping(this.#record, this.#limitsNow().inSyncUs))
      return hasArrived ? info('has finished moving its clock, but the clock keeps jumping') : undefined;
    const isOutdated = this.#record.awaitsCorrection && segment.leader !== segment.node;
    if (!this.#isSaidToBeOff || isOutdated || segment.status !== 'synchronized' || this.#isFar(segment.offsetUs))
      return hasArrived ? info('has finished moving its clock') : undefined;
    this.#isSaidToBeOff = false;
    return info(hasArrived ? 'has finished moving its clock, which is now synchronised' : 'clock is synchronised');
  }

  #announceMove(
    { by, isOverdue }: { readonly by: Duration; readonly isOverdue: boolean },
    segment: Segment,
  ): LogLine | undefined {
    const { pendingUs, trueUs, leader, node } = segment;
    const takesS = Math.abs(pendingUs) / (slewAt(segment, trueUs)?.ratePpm ?? 0);
    // A leader may speed up one round after its correction, and only then is a long duration known.
    if (leader === node && !isOverdue && takesS > 10) return undefined;
    const rest = this.#isMoving ? ', on top of its unfinished move' : '';
    this.#move = undefined;
    this.#isMoving = true;
    this.#isSaidToBeOff = true;
    const duration =
      segment.slewing && Number.isFinite(takesS)
        ? `; this takes about ${describeAge(seconds(Math.max(1, takesS)))}`
        : '';
    return info(`moves its clock ${by < 0 ? 'back' : 'forward'} by ${describeDuration(by)}${rest}${duration}`);
  }
}
