/**
 * Leader discovery for a device, which takes no part in elections. The device asks the members in turn and accepts the
 * newest term that it receives. So the device depends on no single member, and members need not know about the device.
 *
 * If all members lose their disks, terms start again from a low number, and the device would reject them all as older
 * than its own term. So the device forgets its term after it has asked every member several times and received only
 * older terms. One stale leader cannot cause this: the device keeps its term as long as any member answers with that
 * term.
 */
import {
  compareTerms,
  type Member,
  type NodeId,
  type Protocol,
  type Step,
  type Term,
  unreachable,
} from '../../core/protocol.ts';
import { milliseconds } from '../../core/time.ts';
import type { Elected, Forgotten } from './events.ts';
import type { Leadership } from './leadership.ts';

export interface Discovery {
  readonly state: DiscoveryState;
  readonly message: LeaderMessage;
  readonly timer: 'node.discover';
  readonly command: never;
  readonly event: Elected | Forgotten;
}

/** A device's query or a member's answer. Both carry the term that the sender follows. */
export interface LeaderMessage {
  readonly kind: 'node.leader';
  readonly term: Term | null;
}

export interface DiscoveryState {
  readonly members: readonly NodeId[];
  /** The index of the member to ask next. */
  readonly turn: number;
  readonly term: Term | null;
  /**
   * Set while members answer only with older terms: the newest of those terms, and the number of queries since the
   * first such answer.
   */
  readonly doubt: { readonly term: Term; readonly asked: number } | undefined;
}

const queryInterval = milliseconds(250);
/** How many times every member is asked before the term is forgotten. More than once, because answers may be lost. */
const queriesPerMember = 3;

/** A member's answer: the term of its leader, if it has one. */
export const leaderMessageOf = ({ leader, term }: Leadership): LeaderMessage => ({
  kind: 'node.leader',
  term: leader === undefined ? null : (term ?? null),
});

export const discovery: Protocol<Discovery> = {
  start: ({ members }: Member) => ({
    state: { members, turn: 0, term: null, doubt: undefined },
    effects: ask(members[0], null),
  }),

  step(state, input) {
    switch (input.kind) {
      case 'timer':
        return askNext(state);
      case 'message':
        return recordLeader(state, input.message.term);
      case 'command':
        return unreachable(input.command);
      default:
        return { state, effects: [] };
    }
  },
};

function recordLeader(state: DiscoveryState, term: Term | null): Step<Discovery> {
  if (term === null) return { state, effects: [] };
  const order = state.term === null ? 1 : compareTerms(term, state.term);
  if (order > 0) return acceptTerm(state, term);
  if (order === 0) return { state: { ...state, doubt: undefined }, effects: [] };
  const { doubt } = state;
  const newest = doubt === undefined || compareTerms(term, doubt.term) > 0 ? term : doubt.term;
  return { state: { ...state, doubt: { term: newest, asked: doubt?.asked ?? 0 } }, effects: [] };
}

function askNext({ doubt, ...before }: DiscoveryState): Step<Discovery> {
  const turn = (before.turn + 1) % Math.max(1, before.members.length);
  const isExpired = doubt !== undefined && doubt.asked >= queriesPerMember * before.members.length;
  const counted = doubt && { ...doubt, asked: doubt.asked + 1 };
  const { state, effects } = isExpired
    ? forgetTerm({ ...before, doubt }, doubt.term)
    : { state: { ...before, doubt: counted }, effects: [] };
  return { state: { ...state, turn }, effects: [...effects, ...ask(state.members[turn], state.term)] };
}

const acceptTerm = (state: DiscoveryState, term: Term): Step<Discovery> => ({
  state: { ...state, term, doubt: undefined },
  effects: [{ kind: 'emit', event: { kind: 'election.elected', leader: term.node, term } }],
});

function forgetTerm(state: DiscoveryState, replacement: Term): Step<Discovery> {
  if (state.term === null) return { state, effects: [] };
  const accepted = acceptTerm(state, replacement);
  return {
    state: accepted.state,
    effects: [{ kind: 'emit', event: { kind: 'election.forgotten', term: state.term } }, ...accepted.effects],
  };
}

function ask(member: NodeId | undefined, term: Term | null) {
  const timer = { kind: 'set-timer', timer: 'node.discover', after: queryInterval } as const;
  return member === undefined
    ? [timer]
    : [{ kind: 'send', to: member, message: { kind: 'node.leader', term } } as const, timer];
}
