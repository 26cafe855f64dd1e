/**
 * The heartbeat failure detector. Every node sends heartbeats, and suspects a peer that misses three in a row, or more
 * if the peer's heartbeats are often late (`shared/algorithms/failure-detector/arrivals.ts`).
 *
 * A suspicion may be wrong, because a slow node looks like a crashed one. The next heartbeat withdraws the suspicion,
 * and the long silence increases that peer's timeout (Chandra and Toueg 1996, JACM 43(2): eventually no live node is
 * suspected). A peer is suspected at once if its connection cannot be reopened. Heartbeats are still needed, because a
 * paused node closes no connections. A peer that has sent nothing yet may not have started, so it gets the maximum
 * timeout.
 *
 * A node that was itself paused has received nothing, although its peers may be up. It must detect the pause before it
 * does anything else: see `detectStall` and `shared/algorithms/failure-detector/stalls.ts`.
 */
import {
  type Effect,
  type Incarnation,
  type Member,
  type NodeId,
  type Protocol,
  peers,
  type Reading,
  type Step,
  type Term,
  unchanged,
  unreachable,
} from '../../core/protocol.ts';
import {
  type Duration,
  elapsed,
  later,
  longest,
  type MonoTime,
  microseconds,
  milliseconds,
  shortest,
  sum,
} from '../../core/time.ts';
import { type Arrivals, adaptiveTimeout, initialArrivals, recordInterval } from './arrivals.ts';
import type { Heartbeat } from './messages.ts';
import { catchUpDelay, maxTimerLateness } from './stalls.ts';

export interface DetectorConfig {
  /** The interval between heartbeats. */
  readonly every: Duration;
  /** How many heartbeats in a row a peer may miss, if its heartbeats are regular. */
  readonly missed: number;
}

export const detectorDefaults: DetectorConfig = { every: milliseconds(250), missed: 3 };

/**
 * The minimum silence before a peer is suspected. The extra half interval allows the last heartbeat to be a little
 * late.
 */
export const detectorTimeout = ({ every, missed }: DetectorConfig): Duration => microseconds((missed + 0.5) * every);

export interface Detector {
  readonly state: DetectorState;
  readonly message: Heartbeat;
  readonly timer: 'heartbeat.beat' | 'heartbeat.check';
  readonly command: never;
  readonly event: DetectorEvent;
}

export type DetectorEvent =
  | { readonly kind: 'heartbeat.trusted'; readonly peer: NodeId; readonly start: Incarnation }
  | {
      readonly kind: 'heartbeat.suspected';
      readonly peer: NodeId;
      readonly silent: Duration;
      readonly why: 'missed' | 'unreachable';
    }
  | { readonly kind: 'heartbeat.stalled'; readonly gap: Duration };

export interface PeerRecord {
  readonly peer: NodeId;
  /** The peer's last known incarnation, or `undefined` before its first message. */
  readonly incarnation: Incarnation | undefined;
  /**
   * Whether that incarnation is known only from the announcement of a new leader, which another node may have
   * forwarded.
   */
  readonly isOnlyAnnounced: boolean;
  /** The time of the peer's last heartbeat or announcement. `lastHeartbeat` counts heartbeats only. */
  readonly lastSeen: MonoTime;
  readonly lastHeartbeat: MonoTime;
  readonly suspected: boolean;
  readonly arrivals: Arrivals;
}

export interface DetectorState {
  readonly member: Member;
  /**
   * All other members. Every heartbeat searches and copies this list. There are few members, so a list is faster than a
   * map.
   */
  readonly peers: readonly PeerRecord[];
  readonly leader: NodeId | null;
  readonly term: Term | null;
  /** The number of the term that this node had persisted when it started, or 0. */
  readonly persisted: number;
  /** The last time at which this node is known to have been running. */
  readonly lastRunning: MonoTime;
  /**
   * Set if the last check fired late. The check is repeated after the messages that arrived meanwhile have been
   * handled.
   */
  readonly catchingUp: boolean;
}

/** The timeout adapts up to this many heartbeat intervals, unless the configured timeout is longer. */
const maxMissed = 12;
export const maxDetectorTimeout = (config: DetectorConfig): Duration =>
  longest((maxMissed * config.every) as Duration, detectorTimeout(config));

/** How long members wait for each other when the whole cluster starts (`shared/runtime/node/startup-waits.ts`). */
export const maxStartupWait = milliseconds(15_000);
export const startupWaitOf = (config: DetectorConfig): Duration => longest(maxStartupWait, maxDetectorTimeout(config));

export const peerRecordOf = ({ peers: all }: DetectorState, peer: NodeId): PeerRecord | undefined =>
  all.find((record) => record.peer === peer);

/**
 * How long this node was paused, if that was long enough for others to suspect it. Call this before handling any input.
 */
export function detectStall(config: DetectorConfig, state: DetectorState, now: Reading): Duration | undefined {
  const gap = elapsed(state.lastRunning, now.mono);
  return gap > detectorTimeout(config) ? gap : undefined;
}

export function failureDetector(config: DetectorConfig): Protocol<Detector> {
  const { every } = config;
  const maxTimeout = maxDetectorTimeout(config);
  const minTimeout = detectorTimeout(config);
  const nextHeartbeat: Effect<Detector> = { kind: 'set-timer', timer: 'heartbeat.beat', after: every };
  return {
    start(member, now, stored) {
      const arrivals = initialArrivals(every);
      const all = peers(member).map((peer) => ({
        peer,
        incarnation: undefined,
        isOnlyAnnounced: false,
        lastSeen: now.mono,
        lastHeartbeat: now.mono,
        suspected: false,
        arrivals,
      }));
      const state: DetectorState = {
        member,
        peers: all,
        leader: null,
        term: null,
        persisted: stored?.term?.number ?? 0,
        lastRunning: now.mono,
        catchingUp: false,
      };
      return scheduleCheck({ state, effects: [nextHeartbeat] }, now);
    },

    step(state, input, now) {
      switch (input.kind) {
        case 'message':
          return handleHeartbeat(state, input.from, input.message, now);
        case 'timer':
          return input.timer === 'heartbeat.beat' ? sendHeartbeats(state, now) : check(state, now);
        case 'unreachable':
          return suspect(state, input.peer, 'unreachable', now);
        case 'stalled':
          return scheduleCheck(handleStall(state, input.gap, now), now);
        case 'leader':
          return handleLeader({ ...state, leader: input.leader, term: input.term }, input.leader, input.term, now);
        case 'deposed':
          return { state: { ...state, leader: null }, effects: [] };
        case 'trusted':
        case 'suspected':
        case 'undelivered':
          return { state, effects: [] };
        case 'command':
          return unreachable(input.command);
        default:
          return unreachable(input);
      }
    },
  };

  function sendHeartbeats(
    { member, peers: all, leader, term, persisted, catchingUp }: DetectorState,
    now: Reading,
  ): Step<Detector> {
    let message: Heartbeat = {
      kind: 'heartbeat.beat',
      incarnation: member.incarnation,
      leader,
      term,
      sent: now.mono,
    };
    if (term === null && persisted > 0) message = { ...message, highest: persisted };
    const suspects = all.filter(({ suspected }) => suspected).map(({ peer }) => peer);
    if (suspects.length > 0) message = { ...message, suspects };
    const effects: Effect<Detector>[] = [];
    for (const { peer: to } of all) effects.push({ kind: 'send', to, message });
    effects.push(nextHeartbeat);
    return { state: { member, peers: all, leader, term, persisted, lastRunning: now.mono, catchingUp }, effects };
  }

  /**
   * The announcement of a new leader shows that the leader is up. It is monitored from this moment, because it may
   * crash before its next heartbeat.
   */
  function handleLeader(state: DetectorState, leader: NodeId, { incarnation }: Term, now: Reading): Step<Detector> {
    const record = peerRecordOf(state, leader);
    if (record?.suspected === true)
      return handleHeartbeat(
        state,
        leader,
        { incarnation },
        now,
        record.isOnlyAnnounced || record.incarnation !== incarnation,
      );
    return { state: record === undefined ? state : updatePeer(state, { ...record, lastSeen: now.mono }), effects: [] };
  }

  function handleHeartbeat(
    state: DetectorState,
    from: NodeId,
    { incarnation }: Pick<Heartbeat, 'incarnation'>,
    now: Reading,
    isOnlyAnnounced = false,
  ): Step<Detector> {
    const before = peerRecordOf(state, from);
    // Ignore a heartbeat from an incarnation below the recorded one, with two exceptions: this node follows that lower
    // incarnation as its leader, or the recorded one is known only from an announcement. An announced incarnation may
    // be false, or numbered by a clock that was set back.
    const isFollowed = from === state.leader && incarnation === state.term?.incarnation;
    if (before === undefined || ((before.incarnation ?? 0) > incarnation && !isFollowed && !before.isOnlyAnnounced))
      return { state, effects: [] };
    const isNewIncarnation = before.incarnation !== incarnation;
    // A long silence may have been a pause, so it counts as at most the timeout plus one interval.
    const silence = elapsed(before.lastHeartbeat, now.mono);
    const interval = silence <= minTimeout ? silence : shortest(silence, sum(timeoutOf(before), every));
    const arrivals = isNewIncarnation ? initialArrivals(every) : recordInterval(before.arrivals, interval);
    const joined = before.incarnation === undefined ? extendStartupWait(state, now) : state;
    const next = updatePeer(joined, {
      peer: from,
      incarnation,
      isOnlyAnnounced,
      lastSeen: now.mono,
      lastHeartbeat: now.mono,
      suspected: false,
      arrivals,
    });
    if (!isNewIncarnation && !before.suspected) return unchanged(next);
    return scheduleCheck(
      {
        state: next,
        effects: [{ kind: 'emit', event: { kind: 'heartbeat.trusted', peer: from, start: incarnation } }],
      },
      now,
    );
  }

  /**
   * Suspects every peer whose deadline has passed. A late check means that this node was paused, so it first waits for
   * the queued messages.
   */
  function check(state: DetectorState, now: Reading): Step<Detector> {
    const due = firstDue(state);
    if (due === undefined) return { state, effects: [] };
    if (!state.catchingUp && elapsed(due, now.mono) > maxTimerLateness) {
      return {
        state: { ...state, catchingUp: true },
        effects: [{ kind: 'set-timer', timer: 'heartbeat.check', after: catchUpDelay }],
      };
    }
    const caughtUp = state.catchingUp ? { ...state, catchingUp: false } : state;
    if (due > now.mono) return scheduleCheck(unchanged(caughtUp), now);
    const checked = state.peers.reduce<Step<Detector>>((step, record) => {
      if (record.suspected || deadline(record) > now.mono) return step;
      const { state: next, effects } = suspect(step.state, record.peer, 'missed', now);
      return { state: next, effects: [...step.effects, ...effects] };
    }, unchanged(caughtUp));
    return scheduleCheck(checked, now);
  }

  function suspect(state: DetectorState, peer: NodeId, why: 'missed' | 'unreachable', now: Reading): Step<Detector> {
    const record = peerRecordOf(state, peer);
    if (record === undefined || record.suspected) return { state, effects: [] };
    return {
      state: updatePeer(state, { ...record, suspected: true }),
      effects: [
        { kind: 'emit', event: { kind: 'heartbeat.suspected', peer, silent: elapsed(record.lastSeen, now.mono), why } },
      ],
    };
  }

  function handleStall(state: DetectorState, gap: Duration, now: Reading): Step<Detector> {
    // Delay the next heartbeat: it names the leader, which may have changed during the pause.
    const effects = [
      { kind: 'emit', event: { kind: 'heartbeat.stalled', gap } },
      { kind: 'set-timer', timer: 'heartbeat.beat', after: sum(catchUpDelay, catchUpDelay) },
    ] as const;
    const reset = state.peers.map((record) => ({ ...record, lastSeen: now.mono, lastHeartbeat: now.mono }));
    return { state: { ...state, peers: reset, lastRunning: now.mono }, effects };
  }

  /** The timeout for a peer. One that has sent nothing yet may not have started, so it gets the maximum. */
  function timeoutOf({ incarnation, arrivals }: PeerRecord): Duration {
    return incarnation === undefined ? maxTimeout : adaptiveTimeout(arrivals, minTimeout, maxTimeout);
  }

  function deadline(record: PeerRecord): MonoTime {
    return later(record.lastSeen, timeoutOf(record));
  }

  /** The earliest deadline among the peers that are not suspected. */
  function firstDue(state: DetectorState): MonoTime | undefined {
    let first: MonoTime | undefined;
    for (const record of state.peers)
      if (!record.suspected) first = Math.min(deadline(record), first ?? Number.POSITIVE_INFINITY) as MonoTime;
    return first;
  }

  /**
   * Schedules the next check, for the earliest deadline. Later heartbeats cannot make this check too late, because they
   * only postpone deadlines.
   */
  function scheduleCheck({ state, effects }: Step<Detector>, now: Reading): Step<Detector> {
    const due = firstDue(state);
    if (due === undefined) return { state, effects };
    return {
      state,
      effects: [
        ...effects,
        { kind: 'set-timer', timer: 'heartbeat.check', after: longest(microseconds(1), elapsed(now.mono, due)) },
      ],
    };
  }
}

/**
 * Restarts the timeout of all peers that have sent nothing yet. Another peer has just joined, so the silent peers may
 * be starting too.
 */
const extendStartupWait = (state: DetectorState, now: Reading): DetectorState => ({
  ...state,
  peers: state.peers.map((record) => (record.incarnation === undefined ? { ...record, lastSeen: now.mono } : record)),
});

/** Replaces the record of one peer. */
function updatePeer(
  { member, peers: all, leader, term, persisted, lastRunning, catchingUp }: DetectorState,
  record: PeerRecord,
): DetectorState {
  const peers = all.slice();
  for (let i = 0; i < peers.length; i += 1) if (peers[i]?.peer === record.peer) peers[i] = record;
  return {
    member,
    peers,
    leader,
    term,
    persisted,
    lastRunning,
    catchingUp,
  };
}
