/**
 * What every election has in common, whichever way it is held: who may call for one, and when.
 *
 * A process calls for an election when its leader is suspected, or has started anew faster than that could be noticed; when it starts, or
 * has stood still, and hears of no leader; when a process below it leads; and when it is told to. How soon is in `may-call.ts`.
 */

import { objectingTo } from '../detector/events.ts';
import { timeout } from '../detector/heartbeat.ts';
import {
  accept,
  appoint,
  claimed,
  hasRival,
  heardOf,
  isFollowed,
  isNewer,
  isStale,
  type Leadership,
  leaderless,
  leads,
  raised,
  stepDown,
} from '../detector/leadership.ts';
import type { Beat } from '../detector/messages.ts';
import { catchUp } from '../detector/stalls.ts';
import { excluding, including } from '../model/sets.ts';
import {
  compareTerms,
  type Incarnation,
  inTurn,
  type Member,
  type NodeId,
  type Protocol,
  peers,
  type Reading,
  type Step,
  type Term,
  unreachable,
} from '../protocol.ts';
import type { Duration } from '../time.ts';
import type { ElectionConfig } from './config.ts';
import { isLate, taken, timed } from './due.ts';
import { aboutElection, type ElectionTimer } from './index.ts';
import { called, delayOf, noCalls } from './may-call.ts';
import { andThen, following, still, type Turn as TurnOf, type Variant } from './variant.ts';
import type { AnyElection, Election, ElectionState } from './words.ts';

export type { Election, ElectionState } from './words.ts';

type Turn = TurnOf<AnyElection>;

/** An election, which can also name the timer by which this process, which leads, may not act any more. */
export interface ElectionProtocol extends Protocol<Election> {
  /** Goes on with another algorithm where `earlier` leaves off: who leads stays the same. */
  succeed(earlier: ElectionState, now: Reading): Step<Election>;
  lapsed(state: ElectionState, now: Reading): Election['timer'] | undefined;
}

export function election(config: ElectionConfig): ElectionProtocol {
  const about = aboutElection(config.algorithm, config.mode);
  const variant = about.variant(config) as Variant<AnyElection>;
  const ownAccord = config.begins === 'by-itself';
  /** A minority cannot elect anybody; it tries when someone who is missing is heard again. */
  const mayElect = (leadership: Leadership): boolean => variant.mayElect?.(leadership) !== false;

  return {
    lapsed: (state, now) => (leads(state.leadership) ? variant.lapsed?.(state, now) : undefined),

    succeed(earlier, now) {
      const state = { ...earlier, progress: variant.start(now, { term: earlier.leadership.term ?? null }), due: new Map() };
      const { leader, member } = earlier.leadership;
      if (!ownAccord) return { state, effects: [] };
      if (leader === undefined) return listen(state, config.listen);
      return about.anyLeads === true || leader >= member.self ? { state, effects: [] } : call(state, objectingTo(leader), now);
    },

    start(member: Member, now, stored) {
      const state: ElectionState = {
        leadership: leaderless(member, stored),
        progress: variant.start(now, stored),
        calls: noCalls,
        due: new Map(),
        interrupted: undefined,
        awaited: new Set(peers(member)),
      };
      if (ownAccord) return listen(state, config.listen);
      if (config.mode === 'safe') return { state, effects: [] };
      const { leadership, effects } = appoint(state.leadership);
      return { state: { ...state, leadership }, effects };
    },

    step(state, input, now) {
      switch (input.kind) {
        case 'message':
          return receive(state, input.from, input.message, now);
        case 'timer':
          return expire(state, input.timer, now);
        case 'undelivered':
          // What keeps the cluster together is not passed on by anybody.
          return input.message.kind === 'heartbeat.beat' || input.message.kind === 'heartbeat.ack'
            ? { state, effects: [] }
            : finish(state, variant.undelivered(state, input.to, input.message), now);
        case 'command':
          return begin(state, 'it was told to', now);
        case 'suspected':
          return suspected(state, input.peer, now);
        case 'trusted':
          return trusted(state, input.peer, input.incarnation, now);
        case 'stalled':
          return stalled(state, input.gap, now);
        case 'leader':
        case 'deposed':
        case 'unreachable':
          return { state, effects: [] };
        default:
          return unreachable(input);
      }
    },
  };

  function receive(state: ElectionState, from: NodeId, message: Election['message'], now: Reading): Step<Election> {
    if (message.kind !== 'heartbeat.beat' && message.kind !== 'heartbeat.ack') return finish(state, variant.receive(state, from, message, now), now);
    const told = message.kind === 'heartbeat.beat' ? hear(state, from, message, now) : { state, effects: [] };
    const heard = variant.heard?.(told.state, from, message, now);
    return heard === undefined ? told : inTurn(told, (next) => finish(next, heard, now));
  }

  /** A beat says whom its sender follows. That repairs announcements that were lost, and ends rival leaderships. */
  function hear(before: ElectionState, from: NodeId, { leader, term }: Beat, now: Reading): Step<Election> {
    if (term === null) return { state: before, effects: [] };
    const leadership = raised(before.leadership, term.number);
    const state = leadership === before.leadership ? before : { ...before, leadership };
    if (variant.rival !== undefined && hasRival(leadership, from, { leader, term }))
      return from === leader || leads(leadership) ? finish(before, variant.rival(state), now) : { state: before, effects: [] };
    if (leader === from && term.node === from) {
      // A stale claimant hears of its successor from everyone's beats; nobody needs to refuse each of its own.
      if (isStale(leadership, term) || isFollowed(leadership, term)) return { state, effects: [] };
      return finish(state, following(state, claimed(leadership, term, 'heartbeat.beat', about.anyLeads), variant.decided), now);
    }
    if (leadership.leader === from) return listen({ ...state, leadership: { ...leadership, leader: undefined } }, listenTimeout());
    // In the safe variant only votes and announcements raise the highest term that was seen.
    if (config.mode === 'safe' || !leads(leadership) || !isNewer(leadership, term)) return { state, effects: [] };
    const { leadership: vacated, effects } = stepDown(heardOf(leadership, term), `${term.node} leads by now`);
    const over: Step<Election> = { state: { ...state, leadership: vacated }, effects };
    return inTurn(over, (next) => listen(next, listenTimeout()));
  }

  function expire(state: ElectionState, timer: Election['timer'], now: Reading): Step<Election> {
    const { leader, member } = state.leadership;
    switch (timer) {
      case 'election.listen':
        if (leader !== undefined) return { state: { ...state, interrupted: undefined }, effects: [] };
        if (state.interrupted !== undefined) return resume(state, state.interrupted, now);
        return state.awaited.size > 0 ? listen(state, config.detector.every) : call(state, 'no leader was heard of', now);
      case 'election.retry': {
        const { putOff } = state.calls;
        const ready = { ...state, calls: { ...state.calls, putOff: undefined } };
        if (putOff === undefined) return { state: ready, effects: [] };
        const isUnchanged = putOff.followed !== undefined && isFollowed(state.leadership, putOff.followed);
        const isDecided = leader !== undefined && !isUnchanged && (about.anyLeads === true || leader >= member.self);
        return isDecided ? { state: ready, effects: [] } : begin(ready, putOff.why, now);
      }
      default:
        return late(state, timer, now) ?? finish(state, variant.expire(state, timer, now), now);
    }
  }

  /** The answers that a late timer finds missing may have arrived while this process stood still, and are taken first. */
  function late(state: ElectionState, timer: ElectionTimer, now: Reading): Step<Election> | undefined {
    if (!isLate(state.due, timer, now)) return undefined;
    return { state: { ...state, due: taken(state.due, timer) }, effects: [{ kind: 'set-timer', timer, after: catchUp }] };
  }

  function suspected(state: ElectionState, peer: NodeId, now: Reading): Step<Election> {
    const suspects = including(state.leadership.suspects, peer);
    const suspecting = { ...state, awaited: excluding(state.awaited, peer), leadership: { ...state.leadership, suspects } };
    return peer === state.leadership.leader ? lost(suspecting, `${peer} is suspected`, now) : { state: suspecting, effects: [] };
  }

  function trusted(state: ElectionState, peer: NodeId, start: Incarnation, now: Reading): Step<Election> {
    const { leadership } = state;
    const suspects = excluding(leadership.suspects, peer);
    const trusting = { ...state, awaited: excluding(state.awaited, peer), leadership: { ...leadership, suspects } };
    const anew = leadership.leader === peer && leadership.term?.incarnation !== start;
    if (anew) return lost(trusting, 'the leader has started anew', now);
    if (leadership.leader !== undefined || mayElect(leadership)) return { state: trusting, effects: [] };
    return call(trusting, 'a majority is there again', now);
  }

  function lost(state: ElectionState, why: string, now: Reading): Step<Election> {
    const leaderless = { ...state, leadership: { ...state.leadership, leader: undefined } };
    return ownAccord ? call(leaderless, why, now) : { state: leaderless, effects: [] };
  }

  /**
   * Others may have elected someone meanwhile: a leader listens first, and does nothing more as a leader. What it missed has arrived by now,
   * unless it stood still for so long that others have closed their connections.
   */
  function stalled(state: ElectionState, gap: Duration, now: Reading): Step<Election> {
    if (!leads(state.leadership)) return { state, effects: [] };
    const { leadership, effects } = stepDown(state.leadership, 'it stood still');
    const over = finish(state, variant.decided({ leadership, progress: state.progress }), now);
    const missed = gap > 2 * timeout(config.detector);
    const listening = missed ? listen(over.state, config.listen) : listen({ ...over.state, interrupted: state.leadership.term }, catchUp);
    return { state: listening.state, effects: [...effects, ...over.effects, ...listening.effects] };
  }

  /** Where nothing that came while this process stood still tells of a later leader, it goes on in its term. */
  function resume(before: ElectionState, term: Term, now: Reading): Step<Election> {
    const state = { ...before, interrupted: undefined };
    const { seen } = state.leadership;
    if (seen === undefined || compareTerms(seen, term) > 0 || variant.lapsed?.(state, now) !== undefined) return listen(state, config.listen);
    const accepted = following(state, accept(state.leadership, term), variant.decided);
    return finish(
      state,
      andThen(accepted, (next) => variant.resumed?.(next, now) ?? still(next)),
      now,
    );
  }

  function listen(state: ElectionState, after: Duration): Step<Election> {
    return { state, effects: [{ kind: 'set-timer', timer: 'election.listen', after }] };
  }

  /** A leader that says itself that it leads no more makes way for someone, who may have to wait for grants to run out. */
  function listenTimeout(): Duration {
    return config.mode === 'safe' ? ((config.lease + config.coordinatorWithin) as Duration) : config.listen;
  }

  /** Calls for an election, at once or, where many were called for lately, later. */
  function call(state: ElectionState, why: string, now: Reading): Step<Election> {
    const { calls } = state;
    if (variant.isBusy(state.progress) || calls.putOff !== undefined || !mayElect(state.leadership)) return { state, effects: [] };
    const after = delayOf(calls, config.coordinatorWithin, now);
    if (after === 0) return begin(state, why, now);
    const { leader, term } = state.leadership;
    const putOff = { why, followed: leader === undefined ? undefined : term };
    return { state: { ...state, calls: { ...calls, putOff } }, effects: [{ kind: 'set-timer', timer: 'election.retry', after }] };
  }

  function begin(state: ElectionState, why: string, now: Reading): Step<Election> {
    if (variant.isBusy(state.progress)) return { state, effects: [] };
    const counted = { ...state, calls: called(state.calls, now) };
    return finish(counted, variant.call(counted, why, now), now);
  }

  function finish(state: ElectionState, { leadership, progress, effects, call: why }: Turn, now: Reading): Step<Election> {
    const after: Step<Election> = { state: { ...state, leadership, progress, due: timed(state.due, effects, now) }, effects };
    return why === undefined ? after : inTurn(after, (next) => call(next, why, now));
  }
}
