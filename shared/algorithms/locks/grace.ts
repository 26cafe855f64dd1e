/**
 * Adds a grace period to a lock. A new or restarted coordinator or arbiter does not know which node its predecessor
 * allowed to enter. So it defers all requests for a while. In that time a node in the critical section reports that it
 * is inside, or its lease expires. The papers have no grace period, because their processes never restart.
 */
import type { NodeId } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';
import { appendDeferred } from './deferred-inputs.ts';
import { type Lock, type Move, withState } from './lock.ts';

export interface GraceState<S, M> {
  readonly inner: S;
  /** The requests deferred until the grace period ends. Undefined after it has ended. */
  readonly waiting: readonly { readonly from: NodeId; readonly message: M }[] | undefined;
}

/** `isRequest` selects the messages that are deferred during the grace period. */
export function withGracePeriod<S, M, T extends string>(
  lock: Lock<S, M, T>,
  timer: T,
  grace: Duration,
  isRequest: (message: M) => boolean,
): Lock<GraceState<S, M>, M, T> {
  const { enter, expire, onPeerCrash, onSuspicionChange } = lock;
  const withInner = (s: GraceState<S, M>, move: Move<S, M, T>): Move<GraceState<S, M>, M, T> =>
    withState(move, { ...s, inner: move[0] });
  return {
    init: (self, others, root, previous) => ({ inner: lock.init(self, others, root, previous?.inner), waiting: [] }),
    start: (s) => [s, { setTimer: timer, after: grace }],
    request: (s, time, context) => withInner(s, lock.request(s.inner, time, context)),
    receive: (s, from, message, context) =>
      s.waiting !== undefined && isRequest(message)
        ? [{ ...s, waiting: appendDeferred(s.waiting, { from, message }, (entry) => entry.from) }]
        : withInner(s, lock.receive(s.inner, from, message, context)),
    release: (s, context) => withInner(s, lock.release(s.inner, context)),
    waitingFor: (s, context) => lock.waitingFor(s.inner, context),
    onSessionStart: (s, peer, how, context) =>
      withInner(
        { ...s, waiting: s.waiting?.filter(({ from }) => from !== peer) },
        lock.onSessionStart(s.inner, peer, how, context),
      ),
    expire(s, expired, context) {
      if (expired !== timer) return withInner(s, expire?.(s.inner, expired, context) ?? [s.inner]);
      let { inner } = s;
      const effects = (s.waiting ?? []).flatMap(({ from, message }) => {
        const [next, ...newEffects] = lock.receive(inner, from, message, context);
        inner = next;
        return newEffects;
      });
      return [{ inner, waiting: undefined }, ...effects];
    },
    ...(enter && {
      enter(s, context) {
        const entry = enter(s.inner, context);
        return entry && [{ ...s, inner: entry[0] }, entry[1]];
      },
    }),
    ...(onPeerCrash && {
      onPeerCrash(s, peer, context) {
        const waiting = s.waiting?.filter(({ from }) => from !== peer);
        const move = onPeerCrash(s.inner, peer, context);
        return move === undefined && waiting?.length === s.waiting?.length
          ? undefined
          : withInner({ ...s, waiting }, move ?? [s.inner]);
      },
    }),
    ...(onSuspicionChange && {
      onSuspicionChange: (s, peer, context) => withInner(s, onSuspicionChange(s.inner, peer, context)),
    }),
  };
}
