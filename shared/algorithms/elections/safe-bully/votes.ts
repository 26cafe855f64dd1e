/**
 * Votes, grants and the lease of safe Bully (Lockstep's own variant, after Stoller 1997 and the leases of Gray and
 * Cheriton 1989).
 *
 * A vote is a grant: it gives one candidate at a time the right to act, for a full lease from the moment the voter
 * answers. The leader counts the same lease from the moment *before* it asked, subtracts the maximum drift between two
 * clocks, and needs grants from a majority. So two leaders never hold a lease at the same time.
 *
 * A voter that has lost its persisted state does not know which grant it made last, so it votes again only after any
 * such grant must have expired. Learning the term from other nodes is not enough, because the term does not show which
 * of this voter's grants are still valid.
 */

import { compareTerms, type NodeId, type PersistentState, type Reading, type Term } from '../../../core/protocol.ts';
import type { Reason } from '../../../core/reasons.ts';
import { withEntry } from '../../../core/sets.ts';
import {
  type Duration,
  elapsed,
  later,
  longest,
  type MonoTime,
  maxDriftOver,
  minus,
  none,
  ppm,
} from '../../../core/time.ts';
import { detectorTimeout } from '../../failure-detector/heartbeat.ts';
import type { ElectionOptions } from '../options.ts';

export interface Votes {
  /**
   * Voter state: the highest term granted, when that grant expires (`until`), and the time before which this node may
   * not vote (`barred`).
   */
  readonly granted: Term | undefined;
  readonly until: MonoTime;
  readonly barred: MonoTime;
  /**
   * Candidate or leader state: the proposed term with the time of the proposal, and when each voter's grant expires.
   */
  readonly asked: { readonly term: Term; readonly at: MonoTime } | undefined;
  readonly grants: ReadonlyMap<NodeId, MonoTime>;
  /** The time until which grants to other nodes block a proposal. */
  readonly wait: MonoTime;
  /** Set while this node requests votes for a term with this number, or waits to request them. */
  readonly seeking: { readonly number: number; readonly phase: 'proposing' | 'waiting' } | undefined;
}

export function initialVotes(
  config: ElectionOptions,
  now: Pick<Reading, 'mono'>,
  stored: PersistentState | undefined,
): Votes {
  const persisted = stored?.term ?? undefined;
  return {
    granted: persisted,
    // The time of the grant is not persisted, so assume that it was just before the crash.
    until: persisted === undefined ? now.mono : later(now.mono, config.lease),
    barred:
      stored === undefined
        ? later(now.mono, longest(config.lease, (2 * detectorTimeout(config.detector)) as Duration))
        : now.mono,
    asked: undefined,
    grants: new Map(),
    wait: now.mono,
    seeking: undefined,
  };
}

/** Why a voter refuses, and for how much longer. `remaining` is zero if waiting does not help. */
export interface RefusalReason {
  readonly reason: Reason;
  readonly remaining: Duration;
}

export const staleTermRefusal: RefusalReason = { reason: { kind: 'stale-term' }, remaining: none };

/** Why this voter must refuse `term`, or `undefined` if it may accept. */
export function findRefusal(v: Votes, term: Term, now: Reading): RefusalReason | undefined {
  if (v.granted !== undefined && compareTerms(term, v.granted) <= 0) return staleTermRefusal;
  if (v.barred > now.mono) return { reason: { kind: 'no-state' }, remaining: elapsed(now.mono, v.barred) };
  if (v.granted !== undefined && v.granted.node !== term.node && v.until > now.mono)
    return { reason: { kind: 'already-voted', peer: v.granted.node }, remaining: elapsed(now.mono, v.until) };
  return undefined;
}

/** Grants the leader or candidate of `term` one lease from now. A node's grant to itself ends when it stops leading. */
export const grantVote = (v: Votes, config: ElectionOptions, term: Term, self: NodeId, now: Reading): Votes => ({
  ...v,
  granted: term,
  until: term.node === self ? now.mono : later(now.mono, config.lease),
});

/**
 * Records a grant from `voter`. The grant counts from `asked`, the time of the request, and is shortened by the maximum
 * drift and by `leaseMargin`.
 */
export function recordVote(v: Votes, config: ElectionOptions, voter: NodeId, asked: MonoTime): Votes {
  const usable = minus(minus(config.lease, maxDriftOver(config.lease, ppm(2 * config.leaseRho))), config.leaseMargin);
  const until = later(asked, usable);
  const before = v.grants.get(voter);
  return before !== undefined && before >= until ? v : { ...v, grants: withEntry(v.grants, voter, until) };
}

export const majority = (size: number): number => Math.floor(size / 2) + 1;

/**
 * The time until which this node holds grants from a majority of the `size` members, counting its own. Negative
 * infinity if there is no majority.
 */
export function leaseEnd({ grants }: Votes, size: number): MonoTime {
  const needed = majority(size) - 1;
  if (needed === 0) return Number.POSITIVE_INFINITY as MonoTime;
  const ends = [...grants.values()];
  // The latest end that enough grants reach. A leader asks before every input, and this is faster than sorting the few
  // grants.
  let latest = Number.NEGATIVE_INFINITY as MonoTime;
  for (const end of ends)
    if (end > latest && ends.reduce((count, other) => count + Number(other >= end), 0) >= needed) latest = end;
  return latest;
}
