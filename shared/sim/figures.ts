/**
 * What a run comes to in a few numbers, so that two of them can be laid side by side: what was said, how long nobody led whom all followed,
 * how long processes waited for the critical section, how far clocks were apart, and what the checkers found.
 */
import { Cluster } from '../checkers/cluster.ts';
import type { Verdict } from '../checkers/verdict.ts';
import type { HistoryEvent } from '../history.ts';
import { formatTerm } from '../protocol.ts';
import type { Judgement, Run } from '../scenario.ts';
import { elapsed, type TrueTime } from '../time.ts';

export interface Figures {
  /** Delivered, by kind. */
  readonly messages: Readonly<Record<string, number>>;
  readonly delivered: number;
  readonly lost: number;
  readonly elections: number;
  /** In milliseconds: how long live members did not all follow one leader who lives, at most and in all. */
  readonly leaderless: { readonly longestMs: number; readonly totalMs: number };
  readonly entries: number;
  readonly waits: { readonly meanMs: number; readonly longestMs: number };
  readonly verdicts: Readonly<Record<string, Verdict['verdict']>>;
}

export function figuresOf({ history, from }: Pick<Run, 'history' | 'from'>, { verdicts }: Pick<Judgement, 'verdicts'>): Figures {
  const received = history.filter((event) => event.kind === 'message.received');
  const messages = Object.fromEntries(
    [...Map.groupBy(received, ({ message }) => message.kind)].map(([kind, events]) => [kind, events.length]).sort(),
  );
  const waits = history.flatMap((event) => (event.kind === 'mutex.entered' ? [event.waited / 1e3] : []));
  return {
    messages,
    delivered: received.length,
    lost: history.filter(({ kind }) => kind === 'message.dropped').length,
    // Told by those who lead: a process that is appointed in a configuration is followed before it is known which start of it leads.
    elections: new Set(history.flatMap((event) => (event.kind === 'election.elected' && event.leader === event.node ? [formatTerm(event.term)] : [])))
      .size,
    leaderless: leaderless(history, from),
    entries: waits.length,
    waits: { meanMs: waits.length === 0 ? 0 : waits.reduce((a, b) => a + b, 0) / waits.length, longestMs: Math.max(0, ...waits) },
    verdicts: Object.fromEntries(verdicts.map(({ rule, verdict }) => [rule, verdict])),
  };
}

function leaderless(history: readonly HistoryEvent[], from: TrueTime): Figures['leaderless'] {
  const cluster = new Cluster();
  let since: TrueTime | undefined = from;
  let longestMs = 0;
  let totalMs = 0;
  const over = (at: TrueTime): void => {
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
    const isLed = leaders.size === 1 && leader !== undefined && live.includes(leader);
    if (isLed) over(event.trueUs);
    since = isLed ? undefined : (since ?? event.trueUs);
  }
  over(history.at(-1)?.trueUs ?? from);
  return { longestMs, totalMs };
}
