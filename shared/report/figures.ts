/**
 * Summarises a run in a few numbers, so that runs can be compared: messages, time without an agreed leader, waits for the critical section, and
 * verdicts.
 */

import { Cluster } from '../checkers/cluster.ts';
import type { Verdict } from '../checkers/verdict.ts';
import type { HistoryEvent } from '../history.ts';
import { fullNameOf } from '../model/message-names.ts';
import { formatTerm } from '../protocol.ts';
import type { CheckResult, Run } from '../scenario/scenario.ts';
import { elapsed, later, type TrueTime } from '../time.ts';
import { Waits } from './waits.ts';

export interface Figures {
  /** The number of delivered messages, by kind. */
  readonly messages: Readonly<Record<string, number>>;
  readonly delivered: number;
  readonly lost: number;
  readonly elections: number;
  /** The longest and the total time in which the running members did not all follow the same running leader. */
  readonly leaderless: { readonly longestMs: number; readonly totalMs: number };
  readonly entries: number;
  /** The waits of all requests for the critical section. A `pending` request was never granted, and counts as waiting until the end of the run. */
  readonly waits: { readonly meanMs: number; readonly longestMs: number; readonly pending: number };
  readonly verdicts: Readonly<Record<string, Verdict['verdict']>>;
}

export function figuresOf(
  { history, from, scenario }: Pick<Run, 'history' | 'from' | 'scenario'>,
  { verdicts }: Pick<CheckResult, 'verdicts'>,
): Figures {
  const received = history.filter((event) => event.kind === 'message.received');
  const messages = Object.fromEntries(
    [...Map.groupBy(received, ({ message }) => fullNameOf(message))].map(([kind, events]) => [kind, events.length]).sort(),
  );
  // A cluster that is stuck records no events, so the last event can be long before the end.
  const end = Math.max(later(from, scenario.span), history.at(-1)?.trueUs ?? from) as TrueTime;
  return {
    messages,
    delivered: received.length,
    lost: history.filter(({ kind }) => kind === 'message.dropped').length,
    // Count only the leaders' own events: followers accept a configured leader before they know its incarnation, which is part of the term.
    elections: new Set(history.flatMap((event) => (event.kind === 'election.elected' && event.leader === event.node ? [formatTerm(event.term)] : [])))
      .size,
    leaderless: measureLeaderless(history, from, end),
    entries: history.filter(({ kind }) => kind === 'mutex.entered').length,
    waits: waitsOf(history, end),
    verdicts: Object.fromEntries(verdicts.map(({ rule, verdict }) => [rule, verdict])),
  };
}

function waitsOf(history: readonly HistoryEvent[], end: TrueTime): Figures['waits'] {
  const waits = new Waits();
  for (const event of history) waits.observe(event);
  const ms = waits.durations(end).map((us) => us / 1e3);
  return {
    meanMs: ms.length === 0 ? 0 : ms.reduce((a, b) => a + b, 0) / ms.length,
    longestMs: ms.reduce((a, b) => Math.max(a, b), 0),
    pending: waits.pending,
  };
}

function measureLeaderless(history: readonly HistoryEvent[], from: TrueTime, end: TrueTime): Figures['leaderless'] {
  const cluster = new Cluster();
  let since: TrueTime | undefined = from;
  let longestMs = 0;
  let totalMs = 0;
  const endInterval = (at: TrueTime): void => {
    if (since === undefined || at < since) return;
    const ms = elapsed(since, at) / 1e3;
    longestMs = Math.max(longestMs, ms);
    totalMs += ms;
  };
  for (const event of history) {
    cluster.observe(event);
    const { live } = cluster;
    const leaders = new Set(live.map((id) => cluster.follows.get(id)?.leader));
    const [leader] = leaders;
    const hasAgreedLeader = leaders.size === 1 && leader !== undefined && live.includes(leader);
    if (hasAgreedLeader) endInterval(event.trueUs);
    since = hasAgreedLeader ? undefined : (since ?? event.trueUs);
  }
  endInterval(end);
  return { longestMs, totalMs };
}
