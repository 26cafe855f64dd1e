/**
 * Cuts out each election. The checker decides which events belong to it (`shared/checkers/election/tracker.ts`), so the
 * counts are those of the terminal and the verdicts. This file adds what led to it: suspicions, members that did not
 * run, and cut links.
 */

import type { RecentElection } from '../../checkers/election/tracker.ts';
import { isSilent } from '../../core/node-state.ts';
import { decodeReason, type Reason } from '../../core/reasons.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { Absence, Change, Election, ElectionStart } from '../facts/episodes.ts';
import { toRecord } from '../facts/records.ts';
import { messagesIn } from './messages.ts';
import { outlineOf } from './partitions.ts';
import { absencesBetween, leadersBetween } from './periods.ts';
import type { RecentPast } from './recent-past.ts';
import { isCutOff } from './sides.ts';

/** A member that went down or came up this long before an election may be its cause. */
const causeUs = 5_000_000;
/** Limits the size of an episode. */
const maxSent = 500;

const absenceKinds: readonly Change['kind'][] = ['crashed', 'stopped', 'paused', 'unreachable'];
const returnKinds: readonly Change['kind'][] = ['started', 'restarted', 'resumed'];
const returnReasons: readonly Reason['kind'][] = ['no-leader', 'lower-leader', 'stalled'];
const healReasons: readonly Reason['kind'][] = ['lower-leader', 'majority-reachable'];

export class ElectionExtractor {
  readonly #past: RecentPast;
  #episode: Election | undefined;
  /** What `#episode` was made from. */
  #source: readonly unknown[] = [];
  /** When the election before `#episode` began. A pause that had ended by then led to that one, and so did a start if there has been a leader since. */
  #previousUs = 0;
  readonly #starts = new WeakMap<HistoryEvent, ElectionStart>();

  constructor(past: RecentPast) {
    this.#past = past;
  }

  /** Takes the elections in their order, and the newest again and again. */
  record(election: RecentElection): void {
    const { config, began: fromUs, lasted, events, sent, delivered, late, isOver, isPartial } = election;
    const winners = election.winners.map(({ node }) => node);
    const source = [fromUs, lasted, events.length, sent, delivered, late.length, isOver, isPartial, ...winners];
    if (source.length === this.#source.length && source.every((value, i) => value === this.#source[i])) return;
    this.#source = source;
    const past = this.#past;
    const same = this.#episode?.fromUs === fromUs ? this.#episode : undefined;
    if (same === undefined) this.#previousUs = this.#episode?.fromUs ?? 0;
    // A sender may give up on a dead peer long after the election was decided.
    const toUs = events.findLast(({ kind }) => kind !== 'message.unanswered')?.trueUs ?? fromUs;
    const starts = events
      .filter((event) => event.kind === 'election.started')
      .slice(0, maxSent)
      .map((start) => this.#startOf(start));
    const absences = this.#listAbsences(fromUs, toUs, starts[0]?.reason.kind === 'leader-suspected');
    const partition = past.journal.lastAt('partition', toUs);
    const isSplit =
      partition !== undefined &&
      (partition.healedUs ?? Number.POSITIVE_INFINITY) > fromUs &&
      past.members.some((from) => past.members.some((to) => isCutOff(partition.cuts, from, to)));
    this.#episode = {
      kind: 'election',
      id: same?.id ?? past.nextEpisodeId(),
      fromUs,
      toUs,
      isOver,
      cause: starts[0] === undefined ? null : this.#findCause(starts[0], absences),
      setup: same?.setup ?? past.setup,
      algorithm: config.algorithm,
      mode: config.mode,
      starts,
      results: events
        .flatMap((e) => (e.kind === 'election.elected' ? [{ node: e.node, leader: e.leader, atUs: e.trueUs }] : []))
        .slice(-maxSent),
      wins: events
        .filter((event) => event.kind === 'election.elected' && event.leader === event.node)
        .slice(-maxSent)
        .map(toRecord) as Election['wins'],
      absences,
      partition: isSplit ? outlineOf(partition) : null,
      leaders: leadersBetween(past, fromUs - causeUs, fromUs + lasted),
      messages: messagesIn(events, maxSent),
      messageCount: sent,
      delivered,
      late: late.slice(0, maxSent).map(({ node, trueUs }) => ({ node, atUs: trueUs })),
      winners,
      terms: election.winners.map(({ number }) => number),
      durationUs: lasted,
      isPartial,
    };
    past.journal.putEpisode(this.#episode);
  }

  /** Of the absences before the election, only each member's last one matters. */
  #listAbsences(fromUs: number, toUs: number, hadLeader: boolean): readonly Absence[] {
    const isEarlier = (absence: Absence): boolean => (absence.fromUs ?? fromUs) <= fromUs;
    return absencesBetween(this.#past, fromUs - causeUs, toUs)
      .filter(({ node }, i, all) => !all.slice(i + 1).some((later) => later.node === node && isEarlier(later)))
      .filter(
        ({ state, toUs: endUs }) => endUs === null || endUs > this.#previousUs || !(hadLeader || isSilent(state)),
      );
  }

  #startOf(event: EventOf<'election.started'>): ElectionStart {
    const { node, trueUs: atUs } = event;
    const known = this.#starts.get(event);
    if (known !== undefined) return known;
    const reason = decodeReason(event.why);
    const suspicion =
      reason.kind === 'leader-suspected' &&
      this.#past
        .eventsSince(0)
        .filter((one) => one.kind === 'heartbeat.suspected')
        .findLast((one) => one.node === node && one.peer === reason.peer && one.trueUs <= atUs);
    const start = {
      node,
      atUs,
      reason,
      ...(suspicion && { suspicion: { atUs: suspicion.trueUs, why: suspicion.why } }),
    };
    this.#starts.set(event, start);
    return start;
  }

  /** The first starter's own reason says where to look: at the leader that it suspected, its own return, or a heal. */
  #findCause({ node, atUs, reason, suspicion }: ElectionStart, absences: readonly Absence[]): Change | null {
    const { journal } = this.#past;
    const findChange = (kinds: readonly Change['kind'][], of: number): Change | null =>
      journal.changes.findLast(
        ({ kind, events }) => kinds.includes(kind) && events.some((event) => event.node === of && event.trueUs <= atUs),
      ) ?? null;
    const noticedUs = suspicion?.atUs ?? atUs;
    const partition = journal.lastAt('partition', noticedUs);
    if (reason.kind === 'leader-suspected') {
      const isAbsent = absences.some(
        ({ node, fromUs, toUs }) => node === reason.peer && (fromUs ?? atUs) <= atUs && (toUs ?? atUs) >= noticedUs,
      );
      if (isAbsent) return findChange(absenceKinds, reason.peer);
      const isCut =
        partition && isCutOff(partition.cuts, reason.peer, node) && (partition.healedUs ?? atUs) >= noticedUs;
      return isCut ? partition.cause : null;
    }
    if (reason.kind === 'leader-restarted') {
      const trusted = this.#past.eventsSince(atUs).find((one) => one.kind === 'heartbeat.trusted' && one.node === node);
      return trusted?.kind === 'heartbeat.trusted' && trusted.trueUs === atUs
        ? findChange(['restarted'], trusted.peer)
        : null;
    }
    const hasReturned = absences.some((one) => one.node === node && one.toUs !== null && one.toUs <= atUs);
    if (hasReturned) return returnReasons.includes(reason.kind) ? findChange(returnKinds, node) : null;
    const healedUs = partition?.healedUs ?? Number.NEGATIVE_INFINITY;
    if (!healReasons.includes(reason.kind) || healedUs > atUs || atUs - healedUs > causeUs) return null;
    return journal.changes.find(({ kind, fromUs }) => kind === 'healed' && fromUs === healedUs) ?? null;
  }
}
