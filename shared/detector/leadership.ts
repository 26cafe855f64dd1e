/**
 * Who leads, as one process sees it: the part of every election that does not depend on how it is held.
 *
 * Leaderships are ordered by their terms, and no claim of a term lower than the highest seen is accepted. That alone
 * makes the views of processes converge, however many of them believed for a while that they had won.
 */
import { compareTerms, incarnation, type Member, type NodeId, type PersistentState, type Term } from '../protocol.ts';
import { type ElectionEvent, objectingTo } from './events.ts';

export interface Leadership {
  readonly member: Member;
  /** Whom this process follows; itself while it leads. */
  readonly leader: NodeId | undefined;
  /** The newest leadership that it accepted. */
  readonly term: Term | undefined;
  /** The highest term of any claim that it has heard of. */
  readonly seen: Term | undefined;
  /** The highest number of a term that it was told of in any way: its next election is numbered above. */
  readonly highest: number;
  /** Peers of whom the failure detector has no sign. */
  readonly suspects: ReadonlySet<NodeId>;
}

/** What happens to the leadership, as effects. The newest term is kept before anyone can hear of it. */
export type Notice = { readonly kind: 'persist'; readonly keep: PersistentState } | { readonly kind: 'emit'; readonly event: ElectionEvent };
export interface LeadershipStep {
  readonly leadership: Leadership;
  readonly effects: readonly Notice[];
  /** Why this process must call for an election now; none where it need not. */
  readonly call?: string;
}

export const leaderless = (member: Member, stored: PersistentState | undefined): Leadership => {
  const seen = stored?.term ?? undefined;
  return { member, leader: undefined, term: undefined, seen, highest: seen?.number ?? 0, suspects: new Set() };
};

export const leads = ({ leader, member }: Leadership): boolean => leader === member.self;

export const raised = (leadership: Leadership, highest: number): Leadership =>
  highest <= leadership.highest ? leadership : { ...leadership, highest };

/** A term was heard of, from any process. */
export function heardOf(leadership: Leadership, term: Term): Leadership {
  const seen = leadership.seen === undefined || compareTerms(term, leadership.seen) > 0 ? term : leadership.seen;
  return raised({ ...leadership, seen }, term.number);
}

export const isStale = (leadership: Leadership, term: Term): boolean => leadership.seen !== undefined && compareTerms(term, leadership.seen) < 0;

export const isNewer = (leadership: Leadership, term: Term): boolean => leadership.term === undefined || compareTerms(term, leadership.term) > 0;

/** This process follows the leader of `term` already. */
export const isFollowed = ({ leader, term: accepted }: Leadership, term: Term): boolean =>
  leader === term.node && accepted !== undefined && compareTerms(accepted, term) === 0;

/** By what `from` says, another leads beside the one whom this process follows, and in a newer term. */
export const hasRival = (leadership: Leadership, from: NodeId, beat: { readonly leader: NodeId | null; readonly term: Term }): boolean =>
  leadership.leader !== undefined && leadership.leader !== from && leadership.leader !== beat.leader && isNewer(leadership, beat.term);

/** The term in which this process would lead by an election of this number: above whatever it has heard of meanwhile. */
export function ownTerm({ member, seen }: Leadership, number: number): Term {
  const term = { number, node: member.self, incarnation: member.incarnation };
  return seen !== undefined && compareTerms(term, seen) <= 0 ? { ...term, number: seen.number + 1 } : term;
}

/** This process follows the leader of `term` from now on. */
export function accept(leadership: Leadership, term: Term): LeadershipStep {
  const abdicated = leads(leadership) && term.node !== leadership.member.self ? resigned(leadership, 'another leads') : [];
  return {
    leadership: { ...heardOf(leadership, term), leader: term.node, term },
    effects: [{ kind: 'persist', keep: { term } }, ...abdicated, { kind: 'emit', event: { kind: 'election.elected', leader: term.node, term } }],
  };
}

/**
 * Nobody was elected: the highest leads. Which start of it that is shows in its first frame, so that others begin with the lowest possible term.
 *
 * A persisted term of an election or of a former member would make every claim of the appointed leader stale, and no election would repair that.
 * Only the number of such a term is retained, so that the next election is numbered above it.
 */
export function appoint(leadership: Leadership): LeadershipStep {
  const { self, incarnation: own, members } = leadership.member;
  const node = Math.max(...members) as NodeId;
  const term = { number: 1, node, incarnation: node === self ? own : incarnation(0) };
  const { seen } = leadership;
  const isOfAppointed = seen?.number === term.number && seen.node === node;
  return accept(isOfAppointed ? leadership : { ...leadership, seen: undefined }, term);
}

/** This process leads no more, if it did. */
export function stepDown(leadership: Leadership, why: string): LeadershipStep {
  return leads(leadership) ? { leadership: { ...leadership, leader: undefined }, effects: resigned(leadership, why) } : { leadership, effects: [] };
}

const resigned = ({ term }: Leadership, why: string): readonly Notice[] =>
  term === undefined ? [] : [{ kind: 'emit', event: { kind: 'election.stepped-down', term, why } }];

/**
 * The leader of `term` says that it leads. A stale claim is refused. A leader lower than this process does not know of
 * it, so that this process calls for an election instead of following, unless `anyLeads`.
 */
export function claimed(leadership: Leadership, term: Term, message: string, anyLeads = false): LeadershipStep {
  const { self, incarnation } = leadership.member;
  if (isStale(leadership, term))
    return { leadership, effects: [{ kind: 'emit', event: { kind: 'election.stale', from: term.node, message, term } }] };
  if (isFollowed(leadership, term)) return { leadership, effects: [] };
  if (term.node === self && term.incarnation !== incarnation)
    return { leadership: heardOf(leadership, term), effects: [], call: 'an earlier start of it was elected' };
  if (anyLeads || term.node >= self) return accept(leadership, term);
  const { leadership: freed, effects } = stepDown(heardOf(leadership, term), `${term.node} claims to lead`);
  return { leadership: freed, effects, call: objectingTo(term.node) };
}
