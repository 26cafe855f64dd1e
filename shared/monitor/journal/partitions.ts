/** Cuts out each partition: the cut links, who led on each side, and how one leader remained. */

import { type HistoryEvent, isMessageEvent } from '../../runtime/history.ts';
import type { Change, Cut, Partition, PartitionOutline, Period } from '../facts/episodes.ts';
import { toRecord } from '../facts/records.ts';
import { absencesBetween, leadersBetween } from './periods.ts';
import { type Extractor, presenceKinds, type RecentPast } from './recent-past.ts';

const maxEvents = 200;

export class PartitionExtractor implements Extractor {
  readonly #past: RecentPast;
  #episode: Partition | undefined;

  constructor(past: RecentPast) {
    this.#past = past;
  }

  /** Takes a change of the cuts, shortly after its time. */
  recordCuts(change: Change, cuts: readonly Cut[]): void {
    const { fromUs } = change;
    if (cuts.length === 0) {
      this.#update({ healedUs: fromUs }, fromUs);
      return;
    }
    if (this.#episode?.cause?.id === change.id) {
      this.#update({ cause: change, cuts });
      return;
    }
    this.#update({ isOver: true });
    const head = this.#past.beginEpisode('partition', fromUs, change);
    this.#episode = {
      ...head,
      cuts,
      healedUs: null,
      absences: [],
      leaders: [],
      rivals: null,
      events: [],
      isTruncated: false,
    };
    this.#update({});
    for (const event of this.#past.eventsSince(fromUs)) this.observe(event);
  }

  observe(event: HistoryEvent): void {
    const { kind, node, trueUs } = event;
    if (this.#episode === undefined || isMessageEvent(kind) || !this.#past.members.includes(node)) return;
    this.#endAtNextFault();
    const episode = this.#episode as Partition | undefined;
    if (episode === undefined || trueUs < episode.fromUs) return;
    if (isStep(event, episode)) {
      const events = [...episode.events, toRecord(event)] as Partition['events'];
      this.#update(events.length > maxEvents ? { isTruncated: true } : { events }, trueUs);
    } else if (presenceKinds.includes(kind)) this.#update({}, trueUs);
  }

  advanceTo(atUs: number): void {
    this.#endAtNextFault();
    if (atUs > (this.#episode?.healedUs ?? atUs) && this.#haveOneLeader()) this.#update({ isOver: true });
  }

  #endAtNextFault(): void {
    const healedUs = this.#episode?.healedUs;
    if (healedUs != null && this.#past.hasFaultAfter(healedUs)) this.#update({ isOver: true });
  }

  #haveOneLeader(): boolean {
    const { state, runningMembers } = this.#past;
    const leaders = new Set(runningMembers.map((id) => state.follows.get(id)?.leader));
    return leaders.size <= 1 && [...leaders].every((id) => id !== undefined && runningMembers.includes(id));
  }

  #update(news: Partial<Partition>, atUs = 0): void {
    if (this.#episode === undefined) return;
    const { fromUs } = this.#episode;
    const toUs = Math.max(this.#episode.toUs, atUs);
    const absences = absencesBetween(this.#past, fromUs, toUs);
    const leaders = leadersBetween(this.#past, fromUs, toUs);
    const episode = { ...this.#episode, ...news, toUs, absences, leaders, rivals: findRivals(leaders, fromUs) };
    const { journal } = this.#past;
    journal.putEpisode(episode);
    if ('healedUs' in news || episode.isOver)
      for (const one of journal.episodes)
        if (one.kind === 'election' && one.partition?.id === episode.id)
          journal.putEpisode({ ...one, partition: outlineOf(episode) });
    this.#episode = episode.isOver ? undefined : episode;
  }
}

function findRivals(leaders: readonly Period[], sinceUs: number): Partition['rivals'] {
  const periods = leaders.map(({ node, fromUs, toUs }) => ({ node, from: fromUs ?? sinceUs, to: toUs ?? Infinity }));
  const times = [...new Set(periods.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  const shared = times.slice(1).flatMap((to, i) => {
    const from = times[i] as number;
    const nodes = periods.filter((one) => one.from <= from && to <= one.to).map(({ node }) => node);
    return nodes.length > 1 ? { nodes, us: to - from } : [];
  });
  if (shared.length === 0) return null;
  const forUs = shared.reduce((sum, { us }) => sum + us, 0);
  const nodes = [...new Set(shared.flatMap((one) => one.nodes))].sort((a, b) => a - b);
  return { nodes, forUs: Number.isFinite(forUs) ? forUs : null };
}

/** A follower's new term under the same leader is no step. */
function isStep(event: HistoryEvent, { leaders, events }: Partition): boolean {
  if (event.kind === 'heartbeat.suspected') return leaders.some(({ node }) => node === event.peer);
  if (event.kind !== 'election.elected') return event.kind === 'election.stepped-down';
  const last = events.findLast(({ node }) => node === event.node);
  return event.leader === event.node || last?.kind !== 'election.elected' || last.leader !== event.leader;
}

export function outlineOf({ id, fromUs, toUs, cuts, healedUs, isOver, leaders }: Partition): PartitionOutline {
  const last = leaders.filter((period) => period.toUs === null).map(({ node }) => node);
  return { id, fromUs, cuts, healedUs, aftermath: isOver && healedUs !== null ? { atUs: toUs, leaders: last } : null };
}
