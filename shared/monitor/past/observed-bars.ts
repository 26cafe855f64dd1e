/**
 * The monitor's bars. A console can miss events: it may start after the cluster, or lose a node for minutes. It then
 * has no bar for that time, and learns from the node's clock segment whether the node leads.
 */

import { termNumberOf } from '../../core/protocol.ts';
import { Bars } from '../../diagrams/bars.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { ConsoleEvent, ConsoleEventOf } from '../facts/records.ts';
import type { NodeRecord } from '../nodes/node-record.ts';
import { isShown } from '../viewer-data.ts';

export class ObservedBars extends Bars {
  protected override readonly maxBars = 1_500;
  /** Increases with each change that no event tells the viewers, so that they need the backlog again. */
  revision = 0;
  /** The nodes of which no event has said whether they lead, each with the time from which its events are complete. */
  readonly #unknownSinceUs = new Map<number, number>();

  /** The events of the node before this one are missing. */
  recordGap({ node, incarnation, trueUs }: HistoryEvent): void {
    this.forget(node, incarnation);
    this.markUp(node, incarnation, trueUs);
    this.#unknownSinceUs.set(node, trueUs);
    this.revision += 1;
  }

  /** Only the events that viewers get change the bars. */
  override addEvent(event: ConsoleEvent): void {
    const { kind, node, trueUs } = event;
    if (isShown(event)) super.addEvent(event);
    // A fixed leader is never elected, so a start leaves the question open too.
    if (kind === 'node.started') this.#unknownSinceUs.set(node, trueUs);
    else if (kind === 'election.elected' || kind === 'election.stepped-down') this.#unknownSinceUs.delete(node);
    else if (kind === 'clock.line') this.#takeLeaderFrom(node, event);
  }

  /** Call this after each snapshot. */
  compareWith({ id, state, connected, segments }: NodeRecord): void {
    const segment = segments.at(-1);
    if (state === 'running' && segment !== undefined) this.#takeLeaderFrom(id, segment);
    // No note marks the end of a process that was too short for any snapshot.
    if (state === 'running' || connected || !this.isUp(id)) return;
    this.endAll(id, 0, state === 'starting' ? 'down' : state);
    this.revision += 1;
  }

  /** A segment from before the missing events may be out of date, so the next one decides again. */
  #takeLeaderFrom(
    node: number,
    { leader, term, trueUs }: Pick<ConsoleEventOf<'clock.line'>, 'leader' | 'term' | 'trueUs'>,
  ): void {
    const sinceUs = this.#unknownSinceUs.get(node);
    if (sinceUs === undefined) return;
    if (trueUs >= sinceUs) this.#unknownSinceUs.delete(node);
    const before = this.at(node, 'leads', Number.MAX_SAFE_INTEGER);
    if (leader !== node) this.close(node, 'leads', sinceUs);
    else if (this.isUp(node))
      this.open(node, 'leads', sinceUs, term === null ? '' : `term ${termNumberOf(term)}`, term);
    if (this.at(node, 'leads', Number.MAX_SAFE_INTEGER) !== before) this.revision += 1;
  }
}
