/**
 * The invariants of ring elections: an election has one winner, that winner is the highest participant, and no message
 * circulates for ever. Hops are counted from the deliveries in the history, not taken from the messages.
 */

import { electionOfKind, isElectionKind } from '../../algorithms/elections/index.ts';
import { kindFor, type Purpose } from '../../core/descriptor.ts';
import { formatTerm, type NodeId, type Term } from '../../core/protocol.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { maxInFlight } from '../limits.ts';
import type { Observer } from '../observer.ts';

/** The fields that identify a ring message and stay the same from hop to hop. */
interface RingMessage {
  readonly kind: string;
  readonly initiator?: NodeId;
  readonly candidate?: NodeId;
  /**
   * Needed because `attempt` starts again in each incarnation, while a message of an earlier incarnation may still be
   * in flight.
   */
  readonly incarnation?: number;
  readonly incarnations?: readonly number[];
  readonly attempt?: number;
  readonly number?: number;
  readonly phase?: number;
  readonly way?: number;
  readonly term?: Term;
}

export function ringInvariants(observer: Observer): InvariantChecker {
  const { cluster } = observer;
  const winner = observer.createFindings('ring.winner', []);
  const hopLimit = observer.createFindings('ring.hops', []);
  const outcomes = new Map<string, NodeId>();
  /** The hop count of each message at each node. Copies of a duplicated message are counted separately. */
  const hopsAt = new Map<string, Map<NodeId, number>>();
  const seenFromStart = new WeakSet<ReadonlyMap<NodeId, number>>();
  /** The hop count of each send, by node and Lamport time. */
  const sent = new Map<string, number>();
  /** When each node received its latest ring message, if that was a request. */
  const askedAt = new Map<NodeId, TrueTime>();
  let farthest = 0;
  const maxHops = (): number => 2 * cluster.members.size;

  /** Starts the hop counts of a message, which becomes the newest one. */
  function resetHops(key: string): Map<NodeId, number> {
    const hops = new Map<NodeId, number>();
    hopsAt.delete(key);
    dropOldest(hopsAt.set(key, hops));
    return hops;
  }

  function checkWinner(event: HistoryEvent, ringMessage: RingMessage, { number, node: leader }: Term): void {
    const election = `${keyOf(ringMessage)}/${number}`;
    // The participants are the nodes that received the election message. The list of ids in that message is not
    // trusted.
    const visited = hopsAt.get(keyOf({ ...ringMessage, kind: siblingOf(ringMessage, 'request') }));
    const highest = Math.max(ringMessage.initiator ?? 0, ...(visited?.keys() ?? [])) as NodeId;
    // If the election began before this checker did, such as before a switch, the winner may have taken part unseen.
    const isComplete = visited !== undefined && seenFromStart.has(visited);
    const before = outcomes.get(election);
    if (before !== undefined && before !== leader)
      winner.recordEvent(event, `one election was won by ${cluster.name(before)} and by ${cluster.name(leader)}`);
    if (isComplete ? leader !== highest : leader < highest)
      winner.recordEvent(
        event,
        `an election was won by ${cluster.name(leader)}, but the highest participant was ${cluster.name(highest)}`,
      );
    outcomes.set(election, leader);
  }

  return {
    on: {
      readsMessage: isElectionKind,
      'message.sent': (event) => {
        const { node, lamport, message } = event;
        if (!('hops' in message)) return;
        const ringMessage: RingMessage = message;
        const key = keyOf(ringMessage);
        if ('list' in message && 'term' in message) checkWinner(event, ringMessage, message.term);
        // The message starts at this node, so its hop count is reset. A probe (in Hirschberg-Sinclair) also resets the
        // count of its reply.
        if (ownerOf(ringMessage) === node) {
          seenFromStart.add(resetHops(key));
          if ('way' in message && purposeOf(ringMessage) === 'request')
            resetHops(keyOf({ ...ringMessage, kind: siblingOf(ringMessage, 'reply'), way: -message.way }));
        }
        // A reply to a probe starts here, even if a copy of that reply has passed this node before.
        const isNewReply = purposeOf(ringMessage) === 'reply' && askedAt.get(node) === event.trueUs;
        sent.set(`${node}/${lamport}`, isNewReply ? 0 : (hopsAt.get(key)?.get(node) ?? 0));
        dropOldest(sent);
      },
      'message.received': (event) => {
        if (!('hops' in event.message)) return;
        if (purposeOf(event.message) === 'request') askedAt.set(event.node, event.trueUs);
        else askedAt.delete(event.node);
        const key = keyOf(event.message);
        const hops = (sent.get(`${event.from}/${event.sentLamport}`) ?? 0) + 1;
        (hopsAt.get(key) ?? resetHops(key)).set(event.node, hops);
        farthest = Math.max(farthest, hops);
        if (hops > maxHops())
          hopLimit.recordEvent(event, `${event.message.kind} travelled more than ${maxHops()} hops`);
      },
    },
    verdicts(at) {
      if (hopsAt.size === 0) return [];
      return [
        ...winner.verdicts(
          at,
          outcomes.size,
          `${pluralise(outcomes.size, 'ring election')} finished${winner.ifNoViolation(', and the participant with the highest id always won')}`,
        ),
        hopLimit.verdict(
          at,
          `the longest path of a message was ${pluralise(farthest, 'hop')}, and the limit is ${maxHops()}`,
        ),
      ];
    },
  };
}

/** Keeps the map within `maxInFlight` entries. */
function dropOldest(map: Map<string, unknown>): void {
  if (map.size > maxInFlight) map.delete(map.keys().next().value as string);
}

const keyOf = ({
  kind,
  initiator,
  candidate,
  incarnation,
  incarnations,
  attempt,
  number,
  phase,
  way,
  term,
}: RingMessage): string =>
  [
    kind,
    initiator ?? candidate ?? (term && formatTerm(term)),
    incarnation ?? incarnations?.[0],
    attempt ?? number,
    phase,
    way,
  ].join('/');

const purposeOf = ({ kind }: RingMessage): Purpose | undefined => electionOfKind(kind)?.purposes[kind];
/** The message kind that the same algorithm sends for another purpose. */
const siblingOf = ({ kind }: RingMessage, purpose: Purpose): string =>
  kindFor(electionOfKind(kind) ?? { purposes: {} }, purpose) ?? '';

const ownerOf = (ringMessage: RingMessage): NodeId | undefined =>
  purposeOf(ringMessage) === 'reply'
    ? undefined
    : (ringMessage.initiator ?? ringMessage.candidate ?? ringMessage.term?.node);
