/**
 * Why a node starts an election, steps down or refuses its vote, and why its clock has no error bound.
 *
 * Code passes and compares a `Reason`. In an event it is stored as the text `why`, which is a released format: nodes
 * and files of every release have it. Only this file writes and reads that text. The words that people read are in
 * `shared/runtime/sentences/reasons.ts`.
 */
import type { NodeId } from './protocol.ts';
import { type Duration, milliseconds } from './time.ts';

/** The stored text of each kind, which must never change. Any further texts are those of releases before 0.2.0. */
const plainTexts = {
  'no-leader': ['it knows no leader', 'no leader was heard of'],
  commanded: ['the operator asked for one', 'it was told to'],
  'leader-restarted': ['the leader has restarted', 'the leader has started anew'],
  'winner-restarted': ['it was elected, but has restarted since', 'an earlier start of it was elected'],
  'majority-reachable': ['it can reach a majority again', 'a majority is there again'],
  'no-coordinator': ['no COORDINATOR message arrived in time', 'nobody announced itself'],
  'no-winner': ['the last election had no winner', 'nobody was elected', 'nobody who stood came to lead'],
  'ring-timeout': ['its ELECTION message did not come back around the ring', 'its list did not come back'],
  'too-few-votes': ['its last request for votes failed', 'it waited to ask again'],
  'lease-expired': ['its lease as leader expired', 'its lease ran out'],
  stalled: ['it was paused', 'it stood still'],
  'other-winner': ['another node won an election', 'another leads'],
  'own-candidacy': ['it is a candidate for a new term', 'it asks for another term'],
  'program-resigned': ['its program names no leader'],
  'lease-valid': ['it is the leader and its lease is still valid', 'it leads, and its lease runs'],
  'stale-term': ['it knows a newer term', 'it has heard of a later term'],
  'no-state': ['it has no persisted state and may not vote yet', 'it has lost its memory, and votes for nobody yet'],
  'leader-changed': ['the leader has changed or restarted', 'a new leader was named, or the same one started anew'],
  'stepped-down': ['this node stepped down and knows no other leader', 'it leads no more, and knows no other leader'],
  'took-over': ["this node is the new leader, and first reads the group's time"],
} as const;

/** `#` stands for the id of `peer`. */
const peerTexts = {
  'leader-suspected': ['# is suspected'],
  asked: ['# asked'],
  'lower-leader': ['# leads, which is lower'],
  'newer-leader': ['# leads by now'],
  'rival-claim': ['# claims to lead'],
  'newer-candidate': ['# asks for a later term'],
  'already-voted': ['its grant to # still runs'],
} as const;

const texts = { ...plainTexts, ...peerTexts, 'lower-candidate': ['# passed on #'] } as const;

export type Reason =
  | { readonly kind: keyof typeof plainTexts }
  | { readonly kind: keyof typeof peerTexts; readonly peer: NodeId }
  | { readonly kind: 'lower-candidate'; readonly peer: NodeId; readonly candidate: NodeId }
  /** Two readings differ by more than `limit`. `change` is that of the leader's clock minus the node's. */
  | { readonly kind: 'contradiction'; readonly change: Duration; readonly limit: Duration }
  /** A text that no code needs to recognise, or one of a later release. */
  | { readonly kind: 'other'; readonly text: string };

const toStoredMs = (us: Duration): string => `${(Math.abs(us) / 1_000).toFixed(3)}ms`;

/** Returns the `why` of an event. */
export function encodeReason(reason: Reason): string {
  if (reason.kind === 'other') return reason.text;
  if (reason.kind === 'contradiction')
    return `a clock jumped, froze or drifts too fast: the offset to the leader changed by ${reason.change < 0 ? '-' : '+'}${toStoredMs(reason.change)}, but only ±${toStoredMs(reason.limit)} is possible`;
  const [text] = texts[reason.kind];
  const withPeer = 'peer' in reason ? text.replace('#', `${reason.peer}`) : text;
  return 'candidate' in reason ? withPeer.replace('#', `${reason.candidate}`) : withPeer;
}

const kindsByText: ReadonlyMap<string, string> = new Map(
  Object.entries(texts).flatMap(([kind, all]) => all.map((text) => [text.replaceAll('#', '0'), kind] as const)),
);

const contradiction = /^a clock jumped, .* changed by ([+-][\d.]+)ms, but only ±([\d.]+)ms is possible$/;

/** Reads the `why` of an event of any release. */
export function decodeReason(why: string): Reason {
  const [, change, limit] = contradiction.exec(why) ?? [];
  if (change !== undefined)
    return { kind: 'contradiction', change: milliseconds(Number(change)), limit: milliseconds(Number(limit)) };
  const kind = kindsByText.get(why.replaceAll(/\d+/g, '0'));
  if (kind === undefined) return { kind: 'other', text: why };
  const [peer, candidate] = (why.match(/\d+/g) ?? []).map(Number);
  return { kind, ...(peer !== undefined && { peer }), ...(candidate !== undefined && { candidate }) } as Reason;
}
