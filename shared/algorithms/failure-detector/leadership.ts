/**
 * One node's view of the leader. All election algorithms share this module.
 *
 * Terms are totally ordered, and a node rejects any claim to be leader whose term is below the highest term that the
 * node has seen. This rule alone makes the views converge, even if several nodes believed for a while that they had
 * won.
 */

import {
  compareTerms,
  incarnation,
  type Member,
  type NodeId,
  type PersistentState,
  type Term,
} from '../../core/protocol.ts';
import { encodeReason, type Reason } from '../../core/reasons.ts';
import type { ElectionEvent } from './events.ts';

export interface Leadership {
  readonly member: Member;
  /** The node that this node follows, or this node itself while it leads. */
  readonly leader: NodeId | undefined;
  /** The newest term that this node has accepted. */
  readonly term: Term | undefined;
  /** The highest term that this node has seen in any claim. */
  readonly seen: Term | undefined;
  /** The highest term number that this node knows from any message. Its next election gets a higher number. */
  readonly highest: number;
  /** The peers that the failure detector suspects. */
  readonly suspects: ReadonlySet<NodeId>;
}

/**
 * An effect of a leadership change. No message waits until an accepted term is on disk. A term contains its leader's
 * incarnation, so a node that has forgotten a term cannot create it again.
 */
export type LeadershipEffect =
  | { readonly kind: 'persist'; readonly keep: PersistentState; readonly inBackground: true }
  | { readonly kind: 'emit'; readonly event: ElectionEvent };
export interface LeadershipStep {
  readonly leadership: Leadership;
  readonly effects: readonly LeadershipEffect[];
  /** The reason to start an election now, if one is needed. */
  readonly startAgain?: Reason;
}

export const initialLeadership = (member: Member, stored: PersistentState | undefined): Leadership => {
  const seen = stored?.term ?? undefined;
  return { member, leader: undefined, term: undefined, seen, highest: seen?.number ?? 0, suspects: new Set() };
};

export const isLeader = ({ leader, member }: Leadership): boolean => leader === member.self;

export const raiseHighest = (leadership: Leadership, highest: number): Leadership =>
  highest <= leadership.highest ? leadership : { ...leadership, highest };

/** Records that a term was seen, from any node. */
export function observeTerm(leadership: Leadership, term: Term): Leadership {
  const seen = leadership.seen === undefined || compareTerms(term, leadership.seen) > 0 ? term : leadership.seen;
  return raiseHighest({ ...leadership, seen }, term.number);
}

export const isStale = (leadership: Leadership, term: Term): boolean =>
  leadership.seen !== undefined && compareTerms(term, leadership.seen) < 0;

export const isNewer = (leadership: Leadership, term: Term): boolean =>
  leadership.term === undefined || compareTerms(term, leadership.term) > 0;

/** Whether this node already follows the leader of `term`. */
export const isFollowed = ({ leader, term: accepted }: Leadership, term: Term): boolean =>
  leader === term.node && accepted !== undefined && compareTerms(accepted, term) === 0;

/** Whether the heartbeat from `from` names a different leader than this node's, with a newer term. */
export const hasRival = (
  leadership: Leadership,
  from: NodeId,
  beat: { readonly leader: NodeId | null; readonly term: Term },
): boolean =>
  leadership.leader !== undefined &&
  leadership.leader !== from &&
  leadership.leader !== beat.leader &&
  isNewer(leadership, beat.term);

/**
 * The term in which this node would lead after winning election `number`. The number is raised if a higher term has
 * been seen meanwhile.
 */
export function ownTerm({ member, seen }: Leadership, number: number): Term {
  const term = { number, node: member.self, incarnation: member.incarnation };
  return seen !== undefined && compareTerms(term, seen) <= 0 ? { ...term, number: seen.number + 1 } : term;
}

/** Makes this node follow the leader of `term`. */
export function acceptLeader(leadership: Leadership, term: Term): LeadershipStep {
  const steppedDown =
    isLeader(leadership) && term.node !== leadership.member.self
      ? stepDownEffects(leadership, { kind: 'other-winner' })
      : [];
  return {
    leadership: { ...observeTerm(leadership, term), leader: term.node, term },
    effects: [
      { kind: 'persist', keep: { term }, inBackground: true },
      ...steppedDown,
      { kind: 'emit', event: { kind: 'election.elected', leader: term.node, term } },
    ],
  };
}

/**
 * Makes the highest member leader without an election. Other nodes do not know that member's incarnation before its
 * first message, so they use incarnation 0, which gives the lowest possible term.
 *
 * This node may have persisted a term from an earlier election, or the term of a former member. That term would make
 * every claim of the appointed leader stale, and no election would repair that. So this node keeps only the number of
 * the persisted term, and the next election gets a higher number.
 */
export function appointHighest(leadership: Leadership): LeadershipStep {
  const { self, incarnation: own, members } = leadership.member;
  const node = Math.max(...members) as NodeId;
  const term = { number: 1, node, incarnation: node === self ? own : incarnation(0) };
  const { seen } = leadership;
  const isOfAppointed = seen?.number === term.number && seen.node === node;
  return acceptLeader(isOfAppointed ? leadership : { ...leadership, seen: undefined }, term);
}

/** Gives up the leadership, if this node has it. */
export function stepDown(leadership: Leadership, reason: Reason): LeadershipStep {
  return isLeader(leadership)
    ? { leadership: { ...leadership, leader: undefined }, effects: stepDownEffects(leadership, reason) }
    : { leadership, effects: [] };
}

const stepDownEffects = ({ term }: Leadership, reason: Reason): readonly LeadershipEffect[] =>
  term === undefined
    ? []
    : [{ kind: 'emit', event: { kind: 'election.stepped-down', term, why: encodeReason(reason) } }];

/**
 * Handles a node's claim to be the leader in `term`. A stale claim is rejected. A leader with a lower id does not know
 * that this node is up, so this node starts an election instead of following. If `anyLeads` is set, the algorithm
 * allows a leader with any id, and this node follows it.
 */
export function handleClaim(leadership: Leadership, term: Term, message: string, anyLeads = false): LeadershipStep {
  const { self, incarnation } = leadership.member;
  if (isStale(leadership, term))
    return {
      leadership,
      effects: [{ kind: 'emit', event: { kind: 'election.stale', from: term.node, message, term } }],
    };
  if (isFollowed(leadership, term)) return { leadership, effects: [] };
  if (term.node === self && term.incarnation !== incarnation)
    return {
      leadership: observeTerm(leadership, term),
      effects: [],
      startAgain: { kind: 'winner-restarted' },
    };
  if (anyLeads || term.node >= self) return acceptLeader(leadership, term);
  const { leadership: withoutLeader, effects } = stepDown(observeTerm(leadership, term), {
    kind: 'rival-claim',
    peer: term.node,
  });
  return { leadership: withoutLeader, effects, startAgain: { kind: 'lower-leader', peer: term.node } };
}
