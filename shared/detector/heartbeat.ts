/**
 * Who is alive, as one process can tell: every process sends a heartbeat, and a peer that misses three is suspected, or more
 * where its beats are often late (`arrivals.ts`).
 *
 * A suspicion may be wrong, since a slow process looks like a crashed one. So it is said as what it is, and taken back
 * at the next sign of life; the silence before that makes the next time-out longer (Chandra and Toueg 1996, JACM 43(2):
 * eventually no live process is suspected). A closed connection that cannot be opened again is only a hint that speeds this
 * up; a paused process closes nothing. A peer that was not heard yet may not have started, and is waited for.
 *
 * A process that stood still itself has heard from nobody, through no fault of theirs. It must notice that before it
 * judges or does anything: see `gapOf` and `stalls.ts`.
 */
import { type Incarnation, type Member, type NodeId, type Protocol, peers, type Reading, type Step, type Term, unreachable } from '../protocol.ts';
import { type Duration, elapsed, later, longest, type MonoTime, microseconds, milliseconds, shortest, sum } from '../time.ts';
import { type Arrivals, adaptiveTimeout, arrived, unheard } from './arrivals.ts';
import type { Beat } from './messages.ts';
import { catchUp, punctual } from './stalls.ts';

export interface DetectorConfig {
  /** From one heartbeat to the next. */
  readonly every: Duration;
  /** How many in a row may be missed by a peer whose beats are punctual. */
  readonly missed: number;
}

export const detectorDefaults: DetectorConfig = { every: milliseconds(250), missed: 3 };

/** Silence longer than this is suspect: the last beat that was waited for is given half an interval. */
export const timeout = ({ every, missed }: DetectorConfig): Duration => microseconds((missed + 0.5) * every);

export interface Detector {
  readonly state: DetectorState;
  readonly message: Beat;
  readonly timer: 'heartbeat.beat' | 'heartbeat.check';
  readonly command: never;
  readonly event: DetectorEvent;
}

export type DetectorEvent =
  | { readonly kind: 'heartbeat.trusted'; readonly peer: NodeId; readonly start: Incarnation }
  | { readonly kind: 'heartbeat.suspected'; readonly peer: NodeId; readonly silent: Duration; readonly why: 'missed' | 'unreachable' }
  | { readonly kind: 'heartbeat.stalled'; readonly gap: Duration };

export interface Watched {
  readonly peer: NodeId;
  /** Which start of the peer was heard last; none before the first sign of life. */
  readonly incarnation: Incarnation | undefined;
  /** That start was named in an announcement, which others may have passed on, and has not spoken itself. */
  readonly named: boolean;
  /** Its last sign of life, and its last beat: an announcement is the one and not the other. */
  readonly heard: MonoTime;
  readonly beat: MonoTime;
  readonly suspected: boolean;
  readonly arrivals: Arrivals;
}

export interface DetectorState {
  readonly member: Member;
  /** Everybody else. There are few, so that a list is searched and copied faster than a map, which each heartbeat does. */
  readonly peers: readonly Watched[];
  readonly leader: NodeId | null;
  readonly term: Term | null;
  /** When this process last knew itself to be awake. */
  readonly awake: MonoTime;
  /** Its last check came late, and the next one, after what had arrived meanwhile, is the one that counts. */
  readonly catchingUp: boolean;
}

/** Nobody is given more intervals than these. */
const mostMissed = 12;
export const longestTimeout = ({ every }: DetectorConfig): Duration => (mostMissed * every) as Duration;

export const watchedBy = ({ peers: all }: DetectorState, peer: NodeId): Watched | undefined => all.find((watched) => watched.peer === peer);

/** How long this process stood still, if that was long enough for others to suspect it; asked before any other input. */
export function gapOf(config: DetectorConfig, state: DetectorState, now: Reading): Duration | undefined {
  const gap = elapsed(state.awake, now.mono);
  return gap > timeout(config) ? gap : undefined;
}

export function failureDetector(config: DetectorConfig): Protocol<Detector> {
  const { every } = config;
  return {
    start(member, now) {
      const arrivals = unheard(every);
      const all = peers(member).map((peer) => ({
        peer,
        incarnation: undefined,
        named: false,
        heard: now.mono,
        beat: now.mono,
        suspected: false,
        arrivals,
      }));
      const state: DetectorState = { member, peers: all, leader: null, term: null, awake: now.mono, catchingUp: false };
      return awaiting({ state, effects: [{ kind: 'set-timer', timer: 'heartbeat.beat', after: every }] }, now);
    },

    step(state, input, now) {
      switch (input.kind) {
        case 'message':
          return hear(state, input.from, input.message, now);
        case 'timer':
          return input.timer === 'heartbeat.beat' ? beat({ ...state, awake: now.mono }, now) : check(state, now);
        case 'unreachable':
          return suspect(state, input.peer, 'unreachable', now);
        case 'stalled':
          return awaiting(forgive(state, input.gap, now), now);
        case 'leader':
          return follow({ ...state, leader: input.leader, term: input.term }, input.leader, input.term, now);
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

  function beat(state: DetectorState, now: Reading): Step<Detector> {
    const { leader, term } = state;
    const message: Beat = { kind: 'heartbeat.beat', incarnation: state.member.incarnation, leader, term, sent: now.mono };
    return {
      state,
      effects: [
        ...state.peers.map(({ peer: to }) => ({ kind: 'send', to, message }) as const),
        { kind: 'set-timer', timer: 'heartbeat.beat', after: every },
      ],
    };
  }

  /** An announcement is a sign of life, and whom this process follows is watched from now on: it may crash before its next beat is heard. */
  function follow(state: DetectorState, leader: NodeId, { incarnation }: Term, now: Reading): Step<Detector> {
    const watched = watchedBy(state, leader);
    if (watched?.suspected === true) return hear(state, leader, { incarnation }, now, watched.named || watched.incarnation !== incarnation);
    return { state: watched === undefined ? state : watching(state, { ...watched, heard: now.mono }), effects: [] };
  }

  function hear(state: DetectorState, from: NodeId, { incarnation }: Pick<Beat, 'incarnation'>, now: Reading, named = false): Step<Detector> {
    const before = watchedBy(state, from);
    // An earlier start is over, unless this process follows it, or a later one was only named: that may have been made up, or numbered by a
    // clock that was set back.
    const isFollowed = from === state.leader && incarnation === state.term?.incarnation;
    if (before === undefined || ((before.incarnation ?? 0) > incarnation && !isFollowed && !before.named)) return { state, effects: [] };
    const anew = before.incarnation !== incarnation;
    // A silence that was suspect may have been a pause: it counts as one beat more than was allowed.
    const interval = shortest(elapsed(before.beat, now.mono), sum(allowed(before), every));
    const arrivals = anew ? unheard(every) : arrived(before.arrivals, interval);
    const joined = before.incarnation === undefined ? assembling(state, now) : state;
    const next = watching(joined, { peer: from, incarnation, named, heard: now.mono, beat: now.mono, suspected: false, arrivals });
    if (!anew && !before.suspected) return { state: next, effects: [] };
    return awaiting({ state: next, effects: [{ kind: 'emit', event: { kind: 'heartbeat.trusted', peer: from, start: incarnation } }] }, now);
  }

  /** Suspects everyone who has been silent for too long, unless what they said may have arrived while this process stood still. */
  function check(state: DetectorState, now: Reading): Step<Detector> {
    const due = firstDue(state);
    if (due === undefined) return { state, effects: [] };
    if (!state.catchingUp && elapsed(due, now.mono) > punctual) {
      return { state: { ...state, catchingUp: true }, effects: [{ kind: 'set-timer', timer: 'heartbeat.check', after: catchUp }] };
    }
    const checked = state.peers.reduce<Step<Detector>>(
      (step, watched) => {
        if (watched.suspected || deadline(watched) > now.mono) return step;
        const { state: next, effects } = suspect(step.state, watched.peer, 'missed', now);
        return { state: next, effects: [...step.effects, ...effects] };
      },
      { state: { ...state, catchingUp: false }, effects: [] },
    );
    return awaiting(checked, now);
  }

  function suspect(state: DetectorState, peer: NodeId, why: 'missed' | 'unreachable', now: Reading): Step<Detector> {
    const watched = watchedBy(state, peer);
    if (watched === undefined || watched.suspected) return { state, effects: [] };
    return {
      state: watching(state, { ...watched, suspected: true }),
      effects: [{ kind: 'emit', event: { kind: 'heartbeat.suspected', peer, silent: elapsed(watched.heard, now.mono), why } }],
    };
  }

  function forgive(state: DetectorState, gap: Duration, now: Reading): Step<Detector> {
    // Its next beat says whom it follows, which may have changed meanwhile.
    const effects = [
      { kind: 'emit', event: { kind: 'heartbeat.stalled', gap } },
      { kind: 'set-timer', timer: 'heartbeat.beat', after: sum(catchUp, catchUp) },
    ] as const;
    const forgiven = state.peers.map((watched) => ({ ...watched, heard: now.mono, beat: now.mono }));
    return { state: { ...state, peers: forgiven, awake: now.mono }, effects };
  }

  /** A peer that was not heard yet may not have started, and is given as long as anybody. */
  function allowed({ incarnation, arrivals }: Watched): Duration {
    const most = longestTimeout(config);
    return incarnation === undefined ? most : adaptiveTimeout(arrivals, timeout(config), most);
  }

  function deadline(watched: Watched): MonoTime {
    return later(watched.heard, allowed(watched));
  }

  /** When the first of those who are not suspected is due. */
  function firstDue(state: DetectorState): MonoTime | undefined {
    let first: MonoTime | undefined;
    for (const watched of state.peers) if (!watched.suspected) first = Math.min(deadline(watched), first ?? Number.POSITIVE_INFINITY) as MonoTime;
    return first;
  }

  /** The next check. Beats only ever put it off. */
  function awaiting({ state, effects }: Step<Detector>, now: Reading): Step<Detector> {
    const due = firstDue(state);
    if (due === undefined) return { state, effects };
    return { state, effects: [...effects, { kind: 'set-timer', timer: 'heartbeat.check', after: longest(microseconds(1), elapsed(now.mono, due)) }] };
  }
}

/** Where one has just joined, the others who are missing may be starting as well. */
const assembling = (state: DetectorState, now: Reading): DetectorState => ({
  ...state,
  peers: state.peers.map((watched) => (watched.incarnation === undefined ? { ...watched, heard: now.mono } : watched)),
});

/** This is known of a peer instead of what was known before. */
function watching(state: DetectorState, watched: Watched): DetectorState {
  const at = state.peers.findIndex(({ peer }) => peer === watched.peer);
  return { ...state, peers: state.peers.with(at, watched) };
}
