/**
 * The monitor's bars. A console can miss events: it may start after the cluster, or lose a node for minutes. It then
 * has no bar for that time, and learns from the node's clock segment whether the node leads.
 */

import { termNumberOf } from '../../core/protocol.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { ClockSegment } from '../../runtime/oracle.ts';
import { type Bar, type BarKind, Bars } from '../../simulation/diagram/bars.ts';
import type { BacklogView } from '../frames/live-frames.ts';
import type { NodeRecord } from '../node-record.ts';
import { frequentSpanUs, rareSpanUs } from './spans.ts';

/** These activities recur every few seconds, or much more often. */
const frequentKinds: ReadonlySet<BarKind> = new Set(['round', 'wanted', 'held', 'lapsed']);
/** The most bars of the frequent kinds that a viewer gets, and the most of the others. */
const maxSavedBars = 1_500;

export class ObservedBars extends Bars {
  protected override readonly retentionOf = (kind: BarKind): number =>
    frequentKinds.has(kind) ? frequentSpanUs : rareSpanUs;
  protected override readonly maxBarsPerLane = maxSavedBars;
  /** Increases with each change that `addEvent` did not make. */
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

  /** Call this with every event of a node. A fixed leader is never elected, so a start leaves the question open too. */
  learnLeader(event: HistoryEvent): void {
    const { kind, node, trueUs } = event;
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

  /** Returns each lane's last bar, and the bars that are retained at `nowUs`. */
  save(nowUs: number): Pick<BacklogView, 'bars' | 'lockSinceUs'> {
    const endingAfter = (isFrequent: boolean, afterUs: number): readonly Bar[] =>
      this.lanes
        .flatMap((bars) => bars.filter(({ kind, toUs }) => frequentKinds.has(kind) === isFrequent && toUs > afterUs))
        .sort((a, b) => a.fromUs - b.fromUs);
    const rare = endingAfter(false, nowUs - rareSpanUs);
    const frequent = endingAfter(true, nowUs - frequentSpanUs);
    const kept = new Set([...rare.slice(-maxSavedBars), ...frequent.slice(-maxSavedBars)]);
    const lockSinceUs = frequent
      .filter((bar) => !kept.has(bar) && Number.isFinite(bar.toUs))
      .reduce((latestUs, { toUs }) => Math.max(latestUs, toUs), nowUs - frequentSpanUs);
    return { bars: this.saveWhere((bar) => kept.has(bar)), lockSinceUs };
  }

  #takeLeaderFrom(node: number, { leader, term }: Pick<ClockSegment, 'leader' | 'term'>): void {
    const sinceUs = this.#unknownSinceUs.get(node);
    if (sinceUs === undefined) return;
    this.#unknownSinceUs.delete(node);
    if (leader !== node || !this.isUp(node)) return;
    this.open(node, 'leads', sinceUs, term === null ? '' : `term ${termNumberOf(term)}`, term);
    this.revision += 1;
  }
}
