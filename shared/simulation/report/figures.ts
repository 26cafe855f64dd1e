/**
 * Summarises a run in a few numbers, so that runs can be compared: messages, time without an agreed leader, waits for
 * the critical section, and verdicts.
 */

import { Copies } from '../../checkers/copies.ts';
import type { Verdict } from '../../checkers/verdict.ts';
import { fullNameOf } from '../../core/message-names.ts';
import { formatTerm } from '../../core/protocol.ts';
import { type Duration, elapsed, type TrueTime } from '../../core/time.ts';
import { type ClusterState, initialClusterState, nextClusterState } from '../../runtime/cluster-state.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { type CheckResult, endOf, type Run } from '../../scenarios/scenario.ts';
import { LockWaits } from './lock-waits.ts';

export interface Figures {
  /** The number of delivered messages, by kind. */
  readonly messages: Readonly<Record<string, number>>;
  readonly delivered: number;
  readonly lost: number;
  readonly elections: number;
  /** The longest and the total time in which the running members did not all follow the same running leader. */
  readonly leaderless: { readonly longestMs: number; readonly totalMs: number };
  readonly entries: number;
  /**
   * The waits of all requests for the critical section. A `pending` request was never granted, and counts as waiting
   * until the end of the run.
   */
  readonly waits: { readonly meanMs: number; readonly longestMs: number; readonly pending: number };
  readonly verdicts: Readonly<Record<string, Verdict['verdict']>>;
}

export function figuresOf(
  run: Pick<Run, 'history' | 'from' | 'scenario'>,
  result: Pick<CheckResult, 'verdicts'>,
): Figures {
  const fold = new FiguresFold(run);
  for (const event of run.history) fold.observe(event);
  return fold.figures(result);
}

/** Computes the figures from the events of a run, ordered by true time. */
export class FiguresFold {
  readonly #messages = new Map<string, number>();
  readonly #terms = new Set<string>();
  readonly #copies = new Copies();
  readonly #waits = new LockWaits();
  readonly #counts = { delivered: 0, lost: 0, entries: 0 };
  #state = initialClusterState;
  #waited: Totals = noDurations;
  #leaderless: Totals = noDurations;
  #leaderlessSince: TrueTime | undefined;
  /** A cluster that is stuck records no events, so the last event can be long before the end. */
  #end: TrueTime;

  constructor(run: Pick<Run, 'from' | 'scenario'>) {
    this.#leaderlessSince = run.from;
    this.#end = endOf(run);
  }

  observe(event: HistoryEvent): void {
    if (event.trueUs > this.#end) this.#end = event.trueUs;
    if (!this.#copies.observe(event)) this.#count(event);
    const before = this.#state;
    this.#state = nextClusterState(before, event);
    if (this.#state === before) return;
    this.#waits.observe(event, this.#state);
    this.#waited = this.#waits.takeEnded().reduce(addDuration, this.#waited);
    const isAgreed = hasAgreedLeader(this.#state);
    if (isAgreed) this.#leaderless = this.#leaderlessUntil(event.trueUs);
    this.#leaderlessSince = isAgreed ? undefined : (this.#leaderlessSince ?? event.trueUs);
  }

  figures({ verdicts }: Pick<CheckResult, 'verdicts'>): Figures {
    const { delivered, lost, entries } = this.#counts;
    const { longestMs, totalMs } = this.#leaderlessUntil(this.#end);
    const waited = this.#waits.durations(this.#end).reduce(addDuration, this.#waited);
    return {
      messages: Object.fromEntries([...this.#messages].sort()),
      delivered,
      lost,
      elections: this.#terms.size,
      leaderless: { longestMs, totalMs },
      entries,
      waits: {
        meanMs: waited.count === 0 ? 0 : waited.totalMs / waited.count,
        longestMs: waited.longestMs,
        pending: this.#waits.pending,
      },
      verdicts: Object.fromEntries(verdicts.map(({ rule, verdict }) => [rule, verdict])),
    };
  }

  #count(event: HistoryEvent): void {
    if (event.kind === 'message.received') {
      const name = fullNameOf(event.message);
      this.#messages.set(name, (this.#messages.get(name) ?? 0) + 1);
      this.#counts.delivered += 1;
    }
    if (event.kind === 'message.dropped') this.#counts.lost += 1;
    if (event.kind === 'mutex.entered') this.#counts.entries += 1;
    // Count only the leaders' own events: followers accept a configured leader before they know its incarnation, which
    // is part of the term.
    if (event.kind === 'election.elected' && event.leader === event.node) this.#terms.add(formatTerm(event.term));
  }

  #leaderlessUntil(at: TrueTime): Totals {
    const since = this.#leaderlessSince;
    return since === undefined || at < since ? this.#leaderless : addDuration(this.#leaderless, elapsed(since, at));
  }
}

interface Totals {
  readonly count: number;
  readonly totalMs: number;
  readonly longestMs: number;
}

const noDurations: Totals = { count: 0, totalMs: 0, longestMs: 0 };

const addDuration = ({ count, totalMs, longestMs }: Totals, us: Duration): Totals => ({
  count: count + 1,
  totalMs: totalMs + us / 1e3,
  longestMs: Math.max(longestMs, us / 1e3),
});

function hasAgreedLeader({ processes, up, follows }: ClusterState): boolean {
  const live = [...up.keys()].filter((id) => processes.get(id)?.start?.role === 'member');
  const leader = live[0] === undefined ? undefined : follows.get(live[0])?.leader;
  return leader !== undefined && live.includes(leader) && live.every((id) => follows.get(id)?.leader === leader);
}
