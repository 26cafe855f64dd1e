/** Cuts out each switch of algorithms, and keeps the setup of the past up to date. */

import type { Duration } from '../../core/time.ts';
import { clockLimitsOf } from '../../runtime/clock-limits.ts';
import { type EventOf, endsRequest, type HistoryEvent } from '../../runtime/history.ts';
import { choiceOf, isSameChoice } from '../../runtime/node/setup.ts';
import type { Switch } from '../facts/episodes.ts';
import type { SetupView } from '../facts/records.ts';
import { toRecord } from '../facts/records.ts';
import type { ChangeExtractor } from './changes.ts';
import { absencesBetween } from './periods.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

export class SwitchExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #changes: ChangeExtractor;
  /** The algorithms of each node that has switched, and those of the others. */
  readonly #setups = new Map<number, SetupView>();
  #firstSetup: SetupView | null = null;
  #episode: Switch | undefined;

  constructor(past: RecentPast, changes: ChangeExtractor) {
    this.#past = past;
    this.#changes = changes;
  }

  observe(event: HistoryEvent): void {
    if (event.kind === 'node.switched') this.#recordSwitch(event);
    if (event.kind !== 'node.switched' && event.kind !== 'node.opened') return;
    this.#endAtNextFault();
    const episode = this.#episode;
    if (episode?.setup.number !== event.number || !this.#past.members.includes(event.node)) return;
    if (isSameChoice(this.#setups.get(event.node) ?? episode.setup, episode.setup))
      this.#update({ events: [...episode.events, toRecord(event)], toUs: Math.max(episode.toUs, event.trueUs) });
  }

  /** Each side of a partition can make a switch with the same number. A node that has missed a switch repeats it. */
  #recordSwitch(event: EventOf<'node.switched'>): void {
    const { node, number, trueUs: fromUs } = event;
    const past = this.#past;
    const setup = { number, ...choiceOf(event) };
    if (this.#setups.size === 0) this.#firstSetup = past.setup;
    const before = this.#setups.get(node) ?? this.#firstSetup;
    const isSame = (other: SetupView | null): boolean => other?.number === number && isSameChoice(other, setup);
    const listed = past.journal.episodes.flatMap((episode) => (episode.kind === 'switch' ? episode.setup : []));
    const isKnown = [past.setup, before, ...this.#setups.values(), ...listed].some(isSame);
    this.#setups.set(node, setup);
    if (number >= (past.setup?.number ?? 0)) past.setup = setup;
    if (isKnown || number <= (before?.number ?? 0)) return;
    this.#update({ isOver: true });
    const cause = this.#changes.record('switched', event, { before: this.#withPeriod(before, setup) });
    this.#episode = { ...past.beginEpisode('switch', fromUs, cause), setup, before, absences: [], events: [] };
  }

  /** A setup has no period until one is switched, but the change must name the old one. */
  #withPeriod(before: SetupView | null, next: SetupView): SetupView | null {
    if (before === null || next.period === undefined) return before;
    return { ...before, period: clockLimitsOf(this.#past.clockSettings, before).periodUs as Duration };
  }

  /** A switch has ended when every running member has made it, and has opened the new lock if there is one. */
  advanceTo(): void {
    this.#endAtNextFault();
    if (this.#episode === undefined) return;
    const { events, cause } = this.#episode;
    const lastKind = cause.events.some(endsRequest) ? 'node.opened' : 'node.switched';
    const isDone = (id: number): boolean => events.some(({ kind, node }) => kind === lastKind && node === id);
    if (this.#past.runningMembers.every(isDone)) this.#update({ isOver: true });
  }

  #endAtNextFault(): void {
    if (this.#episode !== undefined && this.#past.hasFaultAfter(this.#episode.fromUs)) this.#update({ isOver: true });
  }

  #update(news: Partial<Switch>): void {
    if (this.#episode === undefined) return;
    const episode = { ...this.#episode, ...news };
    this.#past.journal.putEpisode({ ...episode, absences: absencesBetween(this.#past, episode.fromUs, episode.toUs) });
    this.#episode = episode.isOver ? undefined : episode;
  }
}
