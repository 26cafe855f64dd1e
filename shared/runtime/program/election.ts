/**
 * A user's program as the election. The program replaces the whole election protocol (`shared/algorithms/elections/election.ts`),
 * not only the algorithm in it. That protocol repairs lost announcements through heartbeats, and such repairs would
 * hide a program's bugs.
 */

import { initialBackoff } from '../../algorithms/elections/backoff.ts';
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import type { Election, ElectionProtocol, ElectionState } from '../../algorithms/elections/election.ts';
import { initialLeadership, type LeadershipStep } from '../../algorithms/failure-detector/leadership.ts';
import { chainTransition, type NodeId, peers, type Step, unchanged } from '../../core/protocol.ts';
import { encodeReason, type Reason } from '../../core/reasons.ts';
import { excluding, including } from '../../core/sets.ts';
import type { AdapterAction, Conversation } from './conversation.ts';
import { PeerTerms } from './terms.ts';

type Actions = readonly AdapterAction<'election'>[];

const applyLeadership = (state: ElectionState, { leadership, effects }: LeadershipStep): Step<Election> => ({
  state: leadership === state.leadership ? state : { ...state, leadership },
  effects,
});

/**
 * If elections begin only on command, the program gets no `suspect` or `trust`: as on the lab sheet, only the node that
 * is asked notices a crash.
 */
export function programElection(
  current: () => Conversation<'election'>,
  begins: ElectionConfig['begins'],
): ElectionProtocol {
  let terms = new PeerTerms();

  function apply(state: ElectionState, actions: Actions): Step<Election> {
    let step: Step<Election> = unchanged(state);
    for (const action of actions)
      step = chainTransition(step, (next): Step<Election> => {
        if (action.type === 'send')
          return { state: next, effects: [{ kind: 'send', to: action.to, message: action.message }] };
        return action.type === 'leader'
          ? applyLeadership(next, terms.follow(next.leadership, (action.id as NodeId | null) ?? undefined))
          : unchanged(next);
      });
    return step;
  }

  /**
   * A program does not report its elections. An election counts as started if the program reacts to `reason` by
   * sending a message or naming a leader.
   */
  function applyAsElection(state: ElectionState, actions: Actions, reason: Reason): Step<Election> {
    if (actions.length === 0) return unchanged(state);
    const event = {
      kind: 'election.started',
      number: state.leadership.highest + 1,
      why: encodeReason(reason),
    } as const;
    return chainTransition<ElectionState, Step<Election>['effects'][number]>(
      { state, effects: [{ kind: 'emit', event }] },
      (next) => apply(next, actions),
    );
  }

  function reportPeer({ leadership }: ElectionState, peer: NodeId): Actions {
    return begins === 'manual'
      ? []
      : current().ask({ type: leadership.suspects.has(peer) ? 'suspect' : 'trust', peer });
  }

  /** Sends `init` and the suspicions so far, unless the program has already received `init`. */
  function initialise(state: ElectionState): Step<Election> {
    if (current().isInitialised) return unchanged(state);
    let step = applyAsElection(state, current().initialise(), { kind: 'no-leader' });
    for (const peer of state.leadership.suspects)
      step = chainTransition(step, (next) => apply(next, reportPeer(next, peer)));
    return step;
  }

  /**
   * `init` is sent only when every peer is trusted or suspected, because in a real cluster the links open some time
   * after the node starts.
   */
  function handlePeerChange(before: ElectionState, peer: NodeId, isSuspected: boolean): Step<Election> {
    const suspects = (isSuspected ? including : excluding)(before.leadership.suspects, peer);
    const state = {
      ...before,
      awaited: excluding(before.awaited, peer),
      leadership: { ...before.leadership, suspects },
    };
    if (!current().isInitialised) return state.awaited.size === 0 ? initialise(state) : unchanged(state);
    const actions = reportPeer(state, peer);
    return isSuspected && peer === state.leadership.leader
      ? applyAsElection(state, actions, { kind: 'leader-suspected', peer })
      : apply(state, actions);
  }

  return {
    expiredLeaseTimer: () => undefined,
    takeOver: unchanged,

    start(member, now, stored) {
      terms = new PeerTerms();
      const state: ElectionState = {
        leadership: initialLeadership(member, stored),
        progress: undefined,
        backoff: initialBackoff,
        due: new Map(),
        interrupted: undefined,
        awaited: new Set(peers(member)),
      };
      if (state.awaited.size === 0) return initialise(state);
      // After a restart, a heartbeat makes the peers trust this node before its program sends anything. Otherwise a
      // ring that skips suspected nodes would leave this node out.
      const message = {
        kind: 'heartbeat.beat',
        incarnation: member.incarnation,
        leader: null,
        term: null,
        sent: now.mono,
        highest: state.leadership.highest,
      } as const;
      return {
        state,
        effects: member.incarnation > 1 ? peers(member).map((to) => ({ kind: 'send', to, message })) : [],
      };
    },

    step(state, input) {
      switch (input.kind) {
        case 'message': {
          const { from, message } = input;
          if (message.kind === 'heartbeat.beat')
            return applyLeadership(state, terms.handleHeartbeat(state.leadership, from, message));
          if (message.kind !== 'program.election') return unchanged(state);
          return chainTransition(initialise(state), (next) => apply(next, current().deliver('message', from, message)));
        }
        case 'undelivered':
          return input.message.kind === 'program.election'
            ? apply(state, current().deliver('undelivered', input.to, input.message))
            : unchanged(state);
        case 'timer':
          return apply(state, current().deliverDue());
        case 'command':
          return chainTransition(initialise(state), (next) =>
            applyAsElection(next, current().ask({ type: 'elect' }), { kind: 'commanded' }),
          );
        case 'suspected':
          return handlePeerChange(state, input.peer, true);
        case 'trusted':
          terms.recordIncarnation(input.peer, input.incarnation);
          return handlePeerChange(state, input.peer, false);
        default:
          return unchanged(state);
      }
    },
  };
}
