/**
 * Runs a lock whose coordinator is the leader, with one epoch (one run of the algorithm from its initial state) per
 * term. A node that has lost the leadership grants nothing, and a node without a leader sends no request. Inputs that
 * arrive while there is no leader are deferred.
 *
 * A leader that was paused may continue in the same term. No other node has granted anything in that case, so the
 * deferred inputs are replayed. With a later term, the lock restarts.
 */
import { compareTerms, type NodeId } from '../../core/protocol.ts';
import { appendDeferred } from './deferred-inputs.ts';
import { type Epochs, type WithEpoch, withEpochs } from './epochs.ts';
import { type Context, type Lock, type Move, type SessionStart, withState } from './lock.ts';

interface Message {
  readonly kind: string;
}
/** An input to a lock, in a form that can be deferred. */
type LockInput<M> =
  | { readonly kind: 'request'; readonly time: number }
  | { readonly kind: 'receive'; readonly from: NodeId; readonly message: WithEpoch<M> }
  | { readonly kind: 'release' }
  /**
   * `phase` is the phase when the session started. A later phase would make the node repeat a request that is itself
   * deferred.
   */
  | {
      readonly kind: 'session-start';
      readonly peer: NodeId;
      readonly how: SessionStart;
      readonly phase: Context['phase'];
    }
  | { readonly kind: 'expire'; readonly timer: string }
  | { readonly kind: 'suspicion-change'; readonly peer: NodeId };

/** The peer that sent the input, or that the input is about. */
function peerOf(input: LockInput<unknown>): NodeId | undefined {
  if ('from' in input) return input.from;
  if ('peer' in input) return input.peer;
  return undefined;
}

export interface LeaderEpochs<S, M> {
  readonly epochState: Epochs<S, M>;
  /** The inputs deferred while this node had no leader. Undefined while it has one. */
  readonly deferred: readonly LockInput<M>[] | undefined;
}

export function withLeaderEpochs<S, M extends Message, T extends string>(
  lock: Lock<S, M, T>,
): Lock<LeaderEpochs<S, M>, WithEpoch<M>, T> {
  type Next = Move<LeaderEpochs<S, M>, WithEpoch<M>, T>;
  const epochs = withEpochs(lock);
  const withEpochState = (s: LeaderEpochs<S, M>, move: Move<Epochs<S, M>, WithEpoch<M>, T>): Next =>
    withState(move, { epochState: move[0], deferred: s.deferred });
  const leaderless = ({ epochState }: LeaderEpochs<S, M>): Epochs<S, M> => ({ ...epochState, inner: undefined });

  function applyInput(
    epochState: Epochs<S, M>,
    input: LockInput<M>,
    context: Context,
  ): Move<Epochs<S, M>, WithEpoch<M>, T> {
    switch (input.kind) {
      case 'request':
        return epochs.request(epochState, input.time, context);
      case 'receive':
        return epochs.receive(epochState, input.from, input.message, context);
      case 'release':
        return epochs.release(epochState, context);
      case 'session-start':
        return epochs.onSessionStart(epochState, input.peer, input.how, { ...context, phase: input.phase });
      case 'expire':
        return epochs.expire?.(epochState, input.timer as T, context) ?? [epochState];
      default:
        return epochs.onSuspicionChange?.(epochState, input.peer, context) ?? [epochState];
    }
  }

  const applyOrDefer = (s: LeaderEpochs<S, M>, input: LockInput<M>, context: Context): Next =>
    s.deferred === undefined
      ? withEpochState(s, applyInput(s.epochState, input, context))
      : [{ ...s, deferred: appendDeferred(s.deferred, input, peerOf) }];

  function onLeaderChange(s: LeaderEpochs<S, M>, context: Context): Next {
    const { leader } = context;
    if (leader === undefined) return [{ ...s, deferred: s.deferred ?? [] }];
    const deferred = s.deferred ?? [];
    const isSameTerm = s.epochState.epoch !== undefined && compareTerms(leader.term, s.epochState.epoch) === 0;
    let next: Next = [{ ...s, deferred: undefined }];
    if (!isSameTerm)
      next = withEpochState({ ...s, deferred: undefined }, epochs.begin(s.epochState, leader.term, leader.id, context));
    // If the epoch has ended, replay only the received messages, because some may belong to the new epoch. Drop the
    // other inputs.
    for (const input of isSameTerm ? deferred : deferred.filter(({ kind }) => kind === 'receive')) {
      const [before, ...effects] = next;
      // The age of a deferred grant is unknown, so mark it as late.
      const [after, ...more] = applyOrDefer(before, input, isSameTerm ? { ...context, late: true } : context);
      next = [after, ...effects, ...more];
    }
    return next;
  }

  return {
    init: (self, others, root) => ({ epochState: epochs.init(self, others, root), deferred: undefined }),
    request: (s, time, context) => applyOrDefer(s, { kind: 'request', time }, context),
    receive: (s, from, message, context) => applyOrDefer(s, { kind: 'receive', from, message }, context),
    release: (s, context) => applyOrDefer(s, { kind: 'release' }, context),
    waitingFor: (s, context) => epochs.waitingFor(s.deferred === undefined ? s.epochState : leaderless(s), context),
    onSessionStart: (s, peer, how, context) =>
      applyOrDefer(s, { kind: 'session-start', peer, how, phase: context.phase }, context),
    enter(s, context) {
      const entry = s.deferred === undefined ? epochs.enter?.(s.epochState, context) : undefined;
      return entry && [{ ...s, epochState: entry[0] }, entry[1]];
    },
    expire: (s, timer, context) => applyOrDefer(s, { kind: 'expire', timer }, context),
    // This input is not deferred, because it is repeated for each suspected peer when the node has a leader again.
    onPeerCrash(s, peer, context) {
      const move = s.deferred === undefined ? epochs.onPeerCrash?.(s.epochState, peer, context) : undefined;
      return move && withEpochState(s, move);
    },
    onSuspicionChange: (s, peer, context) => applyOrDefer(s, { kind: 'suspicion-change', peer }, context),
    onLeaderChange,
  };
}
