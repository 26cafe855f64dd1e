/**
 * An algorithm with a coordinator or a token begins anew with each coordinator, and with each token: as its paper has it, where nothing
 * was said before. Every message bears the epoch to which it belongs. One of an earlier epoch is refused; one of a later epoch waits until
 * this process is told of that as well.
 */
import { compareTerms, type FencingToken, type NodeId, type Term } from '../protocol.ts';
import type { Context, Lock, LockEffect, Move } from './lock.ts';
import { withNext } from './waiting.ts';

interface Message {
  readonly kind: string;
}
export type Dated<M> = M & { readonly epoch: Term };

export interface Epochs<S, M> {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  readonly epoch: Term | undefined;
  /** The algorithm in this epoch; none before the first. */
  readonly inner: S | undefined;
  /** Messages of epochs that this process has not been told of yet. */
  readonly early: readonly { readonly from: NodeId; readonly message: Dated<M> }[];
}
type Next<S, M, T extends string> = Move<Epochs<S, M>, Dated<M>, T>;

export interface EpochLock<S, M, T extends string> extends Lock<Epochs<S, M>, Dated<M>, T> {
  /** Another epoch, in which coordinator or token are at `root` at first. Nothing happens where it is no later one. */
  begin(s: Epochs<S, M>, epoch: Term, root: NodeId, here: Context): Next<S, M, T>;
}

export function inEpochs<S, M extends Message, T extends string = never>(lock: Lock<S, M, T>): EpochLock<S, M, T> {
  const { expire, crashed, judged, enter } = lock;
  return {
    init: (self, others) => ({ self, others, epoch: undefined, inner: undefined, early: [] }),
    begin,
    request: (s, time, here) => within(s, (inner) => lock.request(inner, time, here)),
    receive,
    release: (s, here) => within(s, (inner) => lock.release(inner, here)),
    awaits: ({ inner, self }, here) => (inner === undefined ? [here.leader?.id ?? self].filter((id) => id !== self) : lock.awaits(inner, here)),
    met: (s, peer, how, here) => within({ ...s, early: s.early.filter(({ from }) => from !== peer) }, (inner) => lock.met(inner, peer, how, here)),
    enter(s, here): readonly [Epochs<S, M>, FencingToken | null] | undefined {
      if (s.inner === undefined) return undefined;
      if (enter === undefined) return lock.awaits(s.inner, here).length === 0 ? [s, null] : undefined;
      const [inner, token] = enter(s.inner, here) ?? [];
      return token === undefined ? undefined : [{ ...s, inner: inner as S }, token];
    },
    expire: (s, timer, here) => within(s, (inner) => expire?.(inner, timer, here) ?? [inner]),
    crashed: (s, peer, here) => within(s, (inner) => crashed?.(inner, peer, here) ?? [inner]),
    judged: (s, peer, here) => within(s, (inner) => judged?.(inner, peer, here) ?? [inner]),
  };

  function begin(s: Epochs<S, M>, epoch: Term, root: NodeId, here: Context): Next<S, M, T> {
    if (s.epoch !== undefined && compareTerms(epoch, s.epoch) <= 0) return [s];
    let next: Epochs<S, M> = { ...s, epoch, inner: lock.init(s.self, s.others, root, s.inner) };
    const effects: LockEffect<Dated<M>, T>[] = [];
    const then = ([after, ...said]: Next<S, M, T>): void => {
      next = after;
      effects.push(...said);
    };
    then(within(next, (inner) => lock.start?.(inner) ?? [inner]));
    if (here.phase === 'wanted') then(within(next, (inner) => lock.request(inner, here.time, here)));
    // It went in by an earlier epoch, and tells the new coordinator so.
    if (here.phase === 'held') then(within(next, (inner) => lock.met(inner, root, 'survivor', here)));
    const { early } = next;
    next = { ...next, early: [] };
    for (const { from, message } of early) then(receive(next, from, message, here));
    return [next, ...effects];
  }

  function receive(s: Epochs<S, M>, from: NodeId, message: Dated<M>, here: Context): Next<S, M, T> {
    const order = s.epoch === undefined ? 1 : compareTerms(message.epoch, s.epoch);
    if (order > 0) return [{ ...s, early: withNext(s.early, { from, message }, (one) => one.from) }];
    if (order < 0) return [s, { tell: { kind: 'mutex.refused', message: message.kind, from, why: 'stale-term' } }];
    return within(s, (inner) => lock.receive(inner, from, message, here));
  }

  /** What the algorithm says in this epoch bears its date. */
  function within(s: Epochs<S, M>, move: (inner: S) => Move<S, M, T>): Next<S, M, T> {
    const { epoch } = s;
    if (s.inner === undefined || epoch === undefined) return [s];
    const [inner, ...effects] = move(s.inner);
    const dated = effects.map((effect) => ('to' in effect ? { to: effect.to, message: { ...effect.message, epoch } } : effect));
    return [{ ...s, inner }, ...dated];
  }
}
