/**
 * The part that all election algorithms share: when a node starts an election.
 *
 * A node starts an election if it suspects its leader, or if the leader restarted before it was suspected. It also
 * starts one if it learns of no leader after a start or a pause, if a node with a lower id leads, and on command.
 * `shared/algorithms/elections/backoff.ts` limits how often.
 */

import {
  chainTransition,
  compareTerms,
  type Incarnation,
  joinTransitions,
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
import type { Reason } from '../../core/reasons.ts';
import { excluding, including } from '../../core/sets.ts';
import type { Duration } from '../../core/time.ts';
import { detectorTimeout } from '../failure-detector/heartbeat.ts';
import {
  acceptLeader,
  appointHighest,
  handleClaim,
  hasRival,
  initialLeadership,
  isFollowed,
  isLeader,
  isNewer,
  isStale,
  type Leadership,
  observeTerm,
  raiseHighest,
  stepDown,
} from '../failure-detector/leadership.ts';
import type { Heartbeat } from '../failure-detector/messages.ts';
import { catchUpDelay } from '../failure-detector/stalls.ts';
import { backoffDelay, initialBackoff, recordElection } from './backoff.ts';
import type { ElectionConfig } from './config.ts';
import { isLate, recordDeadlines, removeDeadline } from './deadlines.ts';
import { type ElectionTimer, electionDescriptorOf } from './index.ts';
import type { AnyElection, Election, ElectionState } from './types.ts';
import { type VariantStep as AnyVariantStep, andThen, applyLeadership, noEffects, type Variant } from './variant.ts';

export type { Election, ElectionState } from './types.ts';

type ElectionVariantStep = AnyVariantStep<AnyElection>;

/** The election protocol. `expiredLeaseTimer` returns the lease timer if this node leads and its lease has expired. */
export interface ElectionProtocol extends Protocol<Election> {
  /** Takes over from the state of another algorithm. The leader stays the same, if this algorithm allows it. */
  takeOver(earlier: ElectionState, now: Reading): Step<Election>;
  expiredLeaseTimer(state: ElectionState, now: Reading): Election['timer'] | undefined;
}

export function election(config: ElectionConfig): ElectionProtocol {
  const descriptor = electionDescriptorOf(config.algorithm, config.mode);
  const variant = descriptor.variant(config) as Variant<AnyElection>;
  const isAutomatic = config.begins === 'auto';
  /**
   * In safe mode (Bully with majority votes), a node that trusts only a minority starts no election. It tries again
   * when it trusts another node.
   */
  const mayElect = (leadership: Leadership): boolean => variant.mayElect?.(leadership) !== false;

  return {
    expiredLeaseTimer: (state, now) =>
      isLeader(state.leadership) ? variant.expiredLeaseTimer?.(state, now) : undefined,

    takeOver(earlier, now) {
      const state = {
        ...earlier,
        progress: variant.start(now, { term: earlier.leadership.term ?? null }),
        due: new Map(),
      };
      const { leader, member } = earlier.leadership;
      if (!isAutomatic) return { state, effects: [] };
      if (leader === undefined) return listen(state, config.listen);
      return descriptor.anyLeads === true || leader >= member.self
        ? { state, effects: [] }
        : handleLeaderLost(state, { kind: 'lower-leader', peer: leader }, now);
    },

    start(member: Member, now, stored) {
      const state: ElectionState = {
        leadership: initialLeadership(member, stored),
        progress: variant.start(now, stored),
        backoff: initialBackoff,
        due: new Map(),
        interrupted: undefined,
        awaited: new Set(peers(member)),
      };
      if (isAutomatic) return listen(state, config.listen);
      if (config.mode === 'safe') return { state, effects: [] };
      // The others may have elected a leader while the highest member was down. Their next heartbeat tells.
      const mustAsk =
        state.leadership.seen !== undefined &&
        member.self === Math.max(...member.members) &&
        config.detector.every < config.listen;
      return mustAsk ? listen({ ...state, isAppointmentOpen: true }, config.listen) : appoint(state);
    },

    step(state, input, now) {
      switch (input.kind) {
        case 'message':
          return receive(state, input.from, input.message, now);
        case 'timer':
          return expire(state, input.timer, now);
        case 'undelivered':
          // An algorithm may forward an undelivered message to another node. A heartbeat is meant for one peer only.
          return input.message.kind === 'heartbeat.beat' || input.message.kind === 'heartbeat.ack'
            ? { state, effects: [] }
            : applyStep(state, variant.undelivered(state, input.to, input.message), now);
        case 'command':
          return startElection(state, { kind: 'commanded' }, now);
        case 'suspected':
          return handleSuspected(state, input.peer, now);
        case 'trusted':
          return handleTrusted(state, input.peer, input.incarnation, now);
        case 'stalled':
          return handleStall(state, input.gap, now);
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
    const { kind } = message;
    if (kind !== 'heartbeat.beat' && kind !== 'heartbeat.ack')
      return applyStep(state, variant.receive(state, from, message, now), now);
    const step = kind === 'heartbeat.beat' ? handleHeartbeat(state, from, message, now) : unchanged(state);
    const variantStep = variant.handleHeartbeat?.(step.state, from, message, now);
    return variantStep === undefined ? step : joinTransitions(step, applyStep(step.state, variantStep, now));
  }

  /**
   * A heartbeat names its sender's leader. So a node learns of a leader whose announcement was lost, and two rival
   * leaders learn of each other.
   */
  function handleHeartbeat(
    before: ElectionState,
    from: NodeId,
    { leader, term }: Pick<Heartbeat, 'leader' | 'term'>,
    now: Reading,
  ): Step<Election> {
    if (term === null) return { state: before, effects: [] };
    if (awaitsAppointment(before))
      return term.number === 1
        ? appoint(before)
        : handleHeartbeat({ ...before, isAppointmentOpen: false }, from, { leader, term }, now);
    const leadership = raiseHighest(before.leadership, term.number);
    const state = leadership === before.leadership ? before : { ...before, leadership };
    if (variant.rival !== undefined && hasRival(leadership, from, { leader, term }))
      return from === leader || isLeader(leadership)
        ? applyStep(before, variant.rival(state), now)
        : { state: before, effects: [] };
    if (leader === from && term.node === from) {
      // A stale leader learns of its successor from the other nodes' heartbeats, so its own heartbeats need no refusal.
      if (isStale(leadership, term) || isFollowed(leadership, term)) return unchanged(state);
      return applyStep(
        state,
        applyLeadership(
          state,
          handleClaim(leadership, term, 'heartbeat.beat', descriptor.anyLeads),
          variant.endElection,
        ),
        now,
      );
    }
    if (leadership.leader === from)
      return listen({ ...state, leadership: { ...leadership, leader: undefined } }, listenTimeout());
    // In safe mode, only votes and announcements raise the highest term seen; a follower's heartbeat does not.
    if (config.mode === 'safe' || !isLeader(leadership) || !isNewer(leadership, term)) return unchanged(state);
    const { leadership: withoutLeader, effects } = stepDown(observeTerm(leadership, term), {
      kind: 'newer-leader',
      peer: term.node,
    });
    const ended: Step<Election> = { state: { ...state, leadership: withoutLeader }, effects };
    return chainTransition(ended, (next) => listen(next, listenTimeout()));
  }

  function expire(state: ElectionState, timer: Election['timer'], now: Reading): Step<Election> {
    const { leader, member } = state.leadership;
    switch (timer) {
      case 'election.listen':
        if (leader !== undefined) return { state: { ...state, interrupted: undefined }, effects: [] };
        if (awaitsAppointment(state)) return appoint(state);
        if (state.interrupted !== undefined) return resume(state, state.interrupted, now);
        return state.awaited.size > 0
          ? listen(state, config.detector.every)
          : requestElection(state, { kind: 'no-leader' }, now);
      case 'election.retry': {
        const { postponed } = state.backoff;
        const ready: ElectionState = { ...state, backoff: { ...state.backoff, postponed: undefined } };
        if (postponed === undefined) return { state: ready, effects: [] };
        const isUnchanged = postponed.followed !== undefined && isFollowed(state.leadership, postponed.followed);
        const isDecided =
          leader !== undefined && !isUnchanged && (descriptor.anyLeads === true || leader >= member.self);
        return isDecided ? { state: ready, effects: [] } : startElection(ready, postponed.reason, now);
      }
      default:
        return postponeIfLate(state, timer, now) ?? applyStep(state, variant.expire(state, timer, now), now);
    }
  }

  /**
   * Postpones a late timer briefly. The answers that it waits for may have arrived during a pause, and must be handled
   * first.
   */
  function postponeIfLate(state: ElectionState, timer: ElectionTimer, now: Reading): Step<Election> | undefined {
    // A leader must not act for a moment longer without its lease.
    if (!isLate(state.due, timer, now) || timer === variant.expiredLeaseTimer?.(state, now)) return undefined;
    return {
      state: { ...state, due: removeDeadline(state.due, timer) },
      effects: [{ kind: 'set-timer', timer, after: catchUpDelay }],
    };
  }

  function handleSuspected(state: ElectionState, peer: NodeId, now: Reading): Step<Election> {
    const suspects = including(state.leadership.suspects, peer);
    const suspecting = {
      ...state,
      awaited: excluding(state.awaited, peer),
      leadership: { ...state.leadership, suspects },
    };
    const step = applyStep(suspecting, variant.suspect?.(suspecting, peer) ?? noEffects(suspecting), now);
    return peer === state.leadership.leader
      ? chainTransition(step, (next) => handleLeaderLost(next, { kind: 'leader-suspected', peer }, now))
      : step;
  }

  function handleTrusted(state: ElectionState, peer: NodeId, incarnation: Incarnation, now: Reading): Step<Election> {
    const { leadership } = state;
    const suspects = excluding(leadership.suspects, peer);
    const trusting = { ...state, awaited: excluding(state.awaited, peer), leadership: { ...leadership, suspects } };
    const hasRestarted = leadership.leader === peer && leadership.term?.incarnation !== incarnation;
    if (hasRestarted) return handleLeaderLost(trusting, { kind: 'leader-restarted' }, now);
    if (leadership.leader !== undefined || mayElect(leadership)) return { state: trusting, effects: [] };
    return requestElection(trusting, { kind: 'majority-reachable' }, now);
  }

  function handleLeaderLost(state: ElectionState, reason: Reason, now: Reading): Step<Election> {
    const leaderless = { ...state, leadership: { ...state.leadership, leader: undefined } };
    return isAutomatic ? requestElection(leaderless, reason, now) : { state: leaderless, effects: [] };
  }

  /**
   * After a pause, a leader steps down and waits for messages that name a leader, because the others may have elected a
   * new one. The wait is short, because the missed messages are already queued. It is longer if the pause was so long
   * that the peers may have closed their connections.
   */
  function handleStall(state: ElectionState, gap: Duration, now: Reading): Step<Election> {
    if (!isLeader(state.leadership)) return { state, effects: [] };
    const { leadership, effects } = stepDown(state.leadership, { kind: 'stalled' });
    const ended = applyStep(state, variant.endElection({ leadership, progress: state.progress }), now);
    const missed = gap > 2 * detectorTimeout(config.detector);
    const listening = missed
      ? listen(ended.state, config.listen)
      : listen({ ...ended.state, interrupted: state.leadership.term }, catchUpDelay);
    return { state: listening.state, effects: [...effects, ...ended.effects, ...listening.effects] };
  }

  /**
   * Makes this node the leader again in the term that a pause interrupted, unless a message that arrived during the
   * pause shows a newer leader.
   */
  function resume(before: ElectionState, term: Term, now: Reading): Step<Election> {
    const state = { ...before, interrupted: undefined };
    const { seen } = state.leadership;
    if (seen === undefined || compareTerms(seen, term) > 0 || variant.expiredLeaseTimer?.(state, now) !== undefined)
      return listen(state, config.listen);
    const accepted = applyLeadership(state, acceptLeader(state.leadership, term), variant.endElection);
    return applyStep(
      state,
      andThen(accepted, (next) => variant.resume?.(next, now) ?? noEffects(next)),
      now,
    );
  }

  function awaitsAppointment({ isAppointmentOpen, leadership, progress }: ElectionState): boolean {
    return isAppointmentOpen === true && leadership.term === undefined && !variant.isBusy(progress);
  }

  function appoint(state: ElectionState): Step<Election> {
    const { leadership, effects } = appointHighest(state.leadership);
    return { state: { ...state, leadership }, effects };
  }

  function listen(state: ElectionState, after: Duration): Step<Election> {
    return { state, effects: [{ kind: 'set-timer', timer: 'election.listen', after }] };
  }

  /**
   * How long to wait for a new leader after the old one has stepped down. In safe mode the new leader may have to wait
   * until the votes for the old one expire.
   */
  function listenTimeout(): Duration {
    return config.mode === 'safe' ? ((config.lease + config.coordinatorWithin) as Duration) : config.listen;
  }

  /** Starts an election now, or after a backoff if this node has started several recently. */
  function requestElection(state: ElectionState, reason: Reason, now: Reading): Step<Election> {
    const { backoff } = state;
    if (variant.isBusy(state.progress) || backoff.postponed !== undefined || !mayElect(state.leadership))
      return { state, effects: [] };
    const after = backoffDelay(backoff, config.backoffUnit ?? config.coordinatorWithin, now);
    if (after === 0) return startElection(state, reason, now);
    const { leader, term } = state.leadership;
    const postponed = { reason, followed: leader === undefined ? undefined : term };
    return {
      state: { ...state, backoff: { ...backoff, postponed } },
      effects: [{ kind: 'set-timer', timer: 'election.retry', after }],
    };
  }

  function startElection(state: ElectionState, reason: Reason, now: Reading): Step<Election> {
    if (variant.isBusy(state.progress)) return { state, effects: [] };
    const counted: ElectionState = { ...state, backoff: recordElection(state.backoff, now) };
    return applyStep(counted, variant.startElection(counted, reason, now), now);
  }

  function applyStep(
    state: ElectionState,
    { leadership, progress, effects, startAgain: reason }: ElectionVariantStep,
    now: Reading,
  ): Step<Election> {
    const applied: Step<Election> = {
      state: { ...state, leadership, progress, due: recordDeadlines(state.due, effects, now) },
      effects,
    };
    return reason === undefined ? applied : chainTransition(applied, (next) => requestElection(next, reason, now));
  }
}
