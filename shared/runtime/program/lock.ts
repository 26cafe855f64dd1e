/**
 * A user's program as a lock. Lockstep provides the requests, the critical section and perfect links (which deliver
 * each message once and in order).
 */
import type { Context, Lock, Move, Send } from '../../algorithms/locks/lock.ts';
import type { ProgramMessage, ProgramTimer } from '../../core/program.ts';
import type { NodeId } from '../../core/protocol.ts';
import { including } from '../../core/sets.ts';
import type { AdapterAction, Conversation } from './conversation.ts';

type Message = ProgramMessage<'mutex'>;

interface State {
  /** The program has answered `enter`, and the node enters at the end of this step. */
  readonly mayEnter: boolean;
  /** The peers with which a session has started. */
  readonly connected: ReadonlySet<NodeId>;
  /** The suspected peers, as last reported to the program. */
  readonly suspects: ReadonlySet<NodeId>;
  /**
   * Messages that wait for the first session with their receiver. Without a session they would be dropped, and no
   * textbook algorithm expects that.
   */
  readonly waiting: readonly Send<Message>[];
}

type LockMove = Move<State, Message, ProgramTimer<'mutex'>>;

/**
 * `restart` replaces the program by a fresh one. That is needed when the leader restarts the lock in the whole cluster.
 */
export function programLock(
  current: () => Conversation<'mutex'>,
  restart: () => void,
): Lock<State, Message, ProgramTimer<'mutex'>> {
  function apply(before: State, actions: readonly AdapterAction<'mutex'>[], phase: Context['phase']): LockMove {
    let { mayEnter } = before;
    const sends = [...before.waiting];
    for (const action of actions) {
      if (action.type === 'send') sends.push({ to: action.to, message: action.message });
      else if (phase === 'idle')
        throw current().createError('the program entered the critical section, but its node did not want to enter');
      else if (phase === 'held' || mayEnter)
        throw current().createError('the program entered the critical section, but its node was already inside');
      else mayEnter = true;
    }
    const isConnected = ({ to }: Send<Message>): boolean => before.connected.has(to);
    return [{ ...before, mayEnter, waiting: sends.filter((send) => !isConnected(send)) }, ...sends.filter(isConnected)];
  }

  return {
    init: () => ({ mayEnter: false, connected: new Set(), suspects: new Set(), waiting: [] }),
    start(state) {
      if (current().isInitialised) restart();
      return apply(state, current().initialise(), 'idle');
    },
    request: (state, _, { phase }) => apply(state, current().ask({ type: 'want' }), phase),
    receive: (state, from, message, { phase }) => apply(state, current().deliver('message', from, message), phase),
    release: (state, { phase }) => apply(state, current().ask({ type: 'release' }), phase),
    expire: (state, _, { phase }) => apply(state, current().deliverDue(), phase),
    onSessionStart: (state, peer, _, { phase }) =>
      apply(
        { ...state, connected: including(state.connected, peer) },
        state.connected.has(peer) ? current().ask({ type: 'reset', peer }) : [],
        phase,
      ),
    onSuspicionChange: (state, peer, { phase, suspects }) =>
      suspects.has(peer) === state.suspects.has(peer)
        ? [state]
        : apply({ ...state, suspects }, current().ask({ type: suspects.has(peer) ? 'suspect' : 'trust', peer }), phase),
    enter: (state) => (state.mayEnter ? [{ ...state, mayEnter: false }, null] : undefined),
    waitingFor: () => [],
  };
}
