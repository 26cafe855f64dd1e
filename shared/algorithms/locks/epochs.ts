/**
 * Runs a lock in epochs. An epoch is the lifetime of one coordinator or one token. The algorithm restarts from its
 * initial state in each epoch. Every message carries its epoch. A message of an earlier epoch is refused. A message of
 * a later epoch is buffered until this node enters that epoch.
 */
import { compareTerms, type FencingToken, type NodeId, type Term } from '../../core/protocol.ts';
import { appendDeferred } from './deferred-inputs.ts';
import { type Context, type Lock, type LockEffect, type Move, mapMessages, withState } from './lock.ts';

interface Message {
  readonly kind: string;
}
export type WithEpoch<M> = M & { readonly epoch: Term };

export interface Epochs<S, M> {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  readonly epoch: Term | undefined;
  /** The algorithm's state in this epoch. Undefined before the first epoch. */
  readonly inner: S | undefined;
  /** Buffered messages of epochs that this node has not entered yet. */
  readonly early: readonly { readonly from: NodeId; readonly message: WithEpoch<M> }[];
}
type Next<S, M, T extends string> = Move<Epochs<S, M>, WithEpoch<M>, T>;

export interface EpochLock<S, M, T extends string> extends Lock<Epochs<S, M>, WithEpoch<M>, T> {
  /**
   * Starts an epoch in which `root` is the coordinator or first holds the token. Does nothing unless `epoch` is later
   * than the current one.
   */
  begin(s: Epochs<S, M>, epoch: Term, root: NodeId, context: Context): Next<S, M, T>;
}

export function withEpochs<S, M extends Message, T extends string = never>(lock: Lock<S, M, T>): EpochLock<S, M, T> {
  const { expire, onPeerCrash, onSuspicionChange, enter } = lock;
  return {
    init: (self, others) => ({ self, others, epoch: undefined, inner: undefined, early: [] }),
    begin,
    request: (s, time, context) => runInEpoch(s, (inner) => lock.request(inner, time, context)),
    receive,
    release: (s, context) => runInEpoch(s, (inner) => lock.release(inner, context)),
    waitingFor: ({ inner, self }, context) =>
      inner === undefined ? [context.leader?.id ?? self].filter((id) => id !== self) : lock.waitingFor(inner, context),
    onSessionStart: (s, peer, how, context) =>
      runInEpoch({ ...s, early: s.early.filter(({ from }) => from !== peer) }, (inner) =>
        lock.onSessionStart(inner, peer, how, context),
      ),
    enter(s, context): readonly [Epochs<S, M>, FencingToken | null] | undefined {
      if (s.inner === undefined) return undefined;
      if (enter === undefined) return lock.waitingFor(s.inner, context).length === 0 ? [s, null] : undefined;
      const entry = enter(s.inner, context);
      return entry && [{ ...s, inner: entry[0] }, entry[1]];
    },
    expire: (s, timer, context) => runInEpoch(s, (inner) => expire?.(inner, timer, context) ?? [inner]),
    onPeerCrash(s, peer, context) {
      const move = s.inner === undefined ? undefined : onPeerCrash?.(s.inner, peer, context);
      return move && runInEpoch(s, () => move);
    },
    onSuspicionChange: (s, peer, context) =>
      runInEpoch(s, (inner) => onSuspicionChange?.(inner, peer, context) ?? [inner]),
  };

  function begin(s: Epochs<S, M>, epoch: Term, root: NodeId, context: Context): Next<S, M, T> {
    if (s.epoch !== undefined && compareTerms(epoch, s.epoch) <= 0) return [s];
    let next: Epochs<S, M> = { ...s, epoch, inner: lock.init(s.self, s.others, root, s.inner) };
    const effects: LockEffect<WithEpoch<M>, T>[] = [];
    const apply = ([after, ...newEffects]: Next<S, M, T>): void => {
      next = after;
      effects.push(...newEffects);
    };
    apply(runInEpoch(next, (inner) => lock.start?.(inner) ?? [inner]));
    if (context.phase === 'wanted') apply(runInEpoch(next, (inner) => lock.request(inner, context.time, context)));
    // The node entered the critical section in an earlier epoch, and must report that to the new coordinator.
    if (context.phase === 'held')
      apply(runInEpoch(next, (inner) => lock.onSessionStart(inner, root, 'survivor', context)));
    const { early } = next;
    next = { ...next, early: [] };
    for (const { from, message } of early) apply(receive(next, from, message, context));
    return [next, ...effects];
  }

  function receive(s: Epochs<S, M>, from: NodeId, message: WithEpoch<M>, context: Context): Next<S, M, T> {
    const order = s.epoch === undefined ? 1 : compareTerms(message.epoch, s.epoch);
    if (order > 0) return [{ ...s, early: appendDeferred(s.early, { from, message }, (entry) => entry.from) }];
    if (order < 0) return [s, { emit: { kind: 'mutex.refused', message: message.kind, from, why: 'stale-term' } }];
    return runInEpoch(s, (inner) => lock.receive(inner, from, message, context));
  }

  /** Runs a step of the algorithm and stamps the messages that it sends with the current epoch. */
  function runInEpoch(s: Epochs<S, M>, move: (inner: S) => Move<S, M, T>): Next<S, M, T> {
    const { epoch } = s;
    if (s.inner === undefined || epoch === undefined) return [s];
    const stamped = mapMessages(move(s.inner), ({ message }): WithEpoch<M> => ({ ...message, epoch }));
    const inner = stamped[0];
    return withState(stamped, inner === s.inner ? s : { self: s.self, others: s.others, epoch, inner, early: s.early });
  }
}
