/**
 * The epochs of a lock whose coordinator is the leader: one that leads no more grants nothing, and a process that knows no leader asks nobody.
 * A leader that stood still may go on in its own term. Then nobody else has granted anything, and what happened meanwhile is made up for;
 * with a later leader the lock begins anew.
 */
import { compareTerms, type NodeId } from '../protocol.ts';
import { type Dated, type Epochs, inEpochs } from './epochs.ts';
import type { Context, Lock, Meeting, Move } from './lock.ts';
import { withNext } from './waiting.ts';

interface Message {
  readonly kind: string;
}
/** What happens to a lock. */
type Happening<M> =
  | { readonly kind: 'request'; readonly time: number }
  | { readonly kind: 'receive'; readonly from: NodeId; readonly message: Dated<M> }
  | { readonly kind: 'release' }
  | { readonly kind: 'met'; readonly peer: NodeId; readonly how: Meeting }
  | { readonly kind: 'expire'; readonly timer: string }
  | { readonly kind: 'crashed' | 'judged'; readonly peer: NodeId };

/** Who said it, or whom it concerns. */
const concerned = (what: Happening<unknown>): NodeId | undefined => ('from' in what ? what.from : 'peer' in what ? what.peer : undefined);

export interface Led<S, M> {
  readonly runs: Epochs<S, M>;
  /** What happened while this process knew no leader; `undefined` while it knows one. */
  readonly missed: readonly Happening<M>[] | undefined;
}

export function ledBy<S, M extends Message, T extends string>(lock: Lock<S, M, T>): Lock<Led<S, M>, Dated<M>, T> {
  type Next = Move<Led<S, M>, Dated<M>, T>;
  const epochs = inEpochs(lock);
  const still = (s: Led<S, M>, [runs, ...effects]: Move<Epochs<S, M>, Dated<M>, T>): Next => [{ ...s, runs }, ...effects];
  const leaderless = ({ runs }: Led<S, M>): Epochs<S, M> => ({ ...runs, inner: undefined });

  function happened(runs: Epochs<S, M>, what: Happening<M>, here: Context): Move<Epochs<S, M>, Dated<M>, T> {
    switch (what.kind) {
      case 'request':
        return epochs.request(runs, what.time, here);
      case 'receive':
        return epochs.receive(runs, what.from, what.message, here);
      case 'release':
        return epochs.release(runs, here);
      case 'met':
        return epochs.met(runs, what.peer, what.how, here);
      case 'expire':
        return epochs.expire?.(runs, what.timer as T, here) ?? [runs];
      default:
        return epochs[what.kind]?.(runs, what.peer, here) ?? [runs];
    }
  }

  const take = (s: Led<S, M>, what: Happening<M>, here: Context): Next =>
    s.missed === undefined ? still(s, happened(s.runs, what, here)) : [{ ...s, missed: withNext(s.missed, what, concerned) }];

  function led(s: Led<S, M>, here: Context): Next {
    const { leader } = here;
    if (leader === undefined) return [{ ...s, missed: s.missed ?? [] }];
    const missed = s.missed ?? [];
    const goesOn = s.runs.epoch !== undefined && compareTerms(leader.term, s.runs.epoch) === 0;
    let next: Next = [{ ...s, missed: undefined }];
    if (!goesOn) next = still({ ...s, missed: undefined }, epochs.begin(s.runs, leader.term, leader.id, here));
    // Of an epoch that is over nothing counts but what was said early of this one.
    for (const what of goesOn ? missed : missed.filter(({ kind }) => kind === 'receive')) {
      const [before, ...effects] = next;
      // How old a grant is that was put aside, nobody knows.
      const [after, ...more] = take(before, what, goesOn ? { ...here, late: true } : here);
      next = [after, ...effects, ...more];
    }
    return next;
  }

  return {
    init: (self, others, root) => ({ runs: epochs.init(self, others, root), missed: undefined }),
    request: (s, time, here) => take(s, { kind: 'request', time }, here),
    receive: (s, from, message, here) => take(s, { kind: 'receive', from, message }, here),
    release: (s, here) => take(s, { kind: 'release' }, here),
    awaits: (s, here) => epochs.awaits(s.missed === undefined ? s.runs : leaderless(s), here),
    met: (s, peer, how, here) => take(s, { kind: 'met', peer, how }, here),
    enter(s, here) {
      const [runs, token] = (s.missed === undefined ? epochs.enter?.(s.runs, here) : undefined) ?? [];
      return token === undefined ? undefined : [{ ...s, runs: runs as Epochs<S, M> }, token];
    },
    expire: (s, timer, here) => take(s, { kind: 'expire', timer }, here),
    crashed: (s, peer, here) => take(s, { kind: 'crashed', peer }, here),
    judged: (s, peer, here) => take(s, { kind: 'judged', peer }, here),
    led,
  };
}
