/**
 * The invariants of ring elections: an election has one winner, that winner is the highest participant, and no message
 * circulates for ever. Hops are counted from the deliveries in the history, not taken from the messages.
 */

import type { RingIdentity } from '../../algorithms/elections/descriptor.ts';
import { electionOfKind, isElectionKind } from '../../algorithms/elections/index.ts';
import type { RingMessage } from '../../algorithms/elections/on-ring.ts';
import { kindFor, type Purpose } from '../../core/descriptor.ts';
import { messageNameOf } from '../../core/message-names.ts';
import type { NodeId, Term } from '../../core/protocol.ts';
import { clause } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { maxInFlight } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';

/** A message, as the descriptor of its algorithm explains it. */
interface IdentifiedMessage extends RingIdentity {
  readonly kind: string;
  readonly way: number;
  /** It only tells the copies of a message apart. */
  readonly claimedHops: number | undefined;
}

/** The nodes that the request of one election met. The ids that the request itself carries are not trusted. */
interface Participants {
  /** The highest node that passed the request on. A node that discarded it has no part in its result. */
  highestSender: number;
  highestReached: number;
  /** If the election began before this checker did, such as before a switch, the winner may have taken part unseen. */
  readonly isComplete: boolean;
}

export function ringInvariants(observer: Observer): InvariantChecker {
  const { cluster } = observer;
  const winner = observer.createFindings('ring.winner', []);
  const hopLimit = observer.createFindings('ring.hops', []);
  const outcomes = new Map<string, NodeId>();
  /** The hop count of each message at each node. Copies of a duplicated message are counted separately. */
  const hopsAt = new Map<string, Map<NodeId, number>>();
  const participants = new Map<string, Participants>();
  /** The participants of the latest request that each node started. */
  const latestOf = new Map<NodeId, Participants>();
  /** The hop count of each send, by node and Lamport time. */
  const sent = new Map<string, number>();
  /** The same counts by `copyOf`, for a message that returns to its sender undelivered. */
  const sentCopies = new Map<string, number>();
  /** When each node received its latest ring message, if that was a request. */
  const askedAt = new Map<NodeId, TrueTime>();
  let farthest = 0;
  let mustBeHighest = true;
  const maxHops = (): number => 2 * cluster.members.size;

  /** Starts the hop counts of a message, which becomes the newest one. */
  function resetHops(key: string): Map<NodeId, number> {
    const hops = new Map<NodeId, number>();
    hopsAt.delete(key);
    dropOldest(hopsAt.set(key, hops));
    return hops;
  }

  function resetParticipants(request: IdentifiedMessage, isComplete: boolean): Participants {
    const met = { highestSender: request.origin, highestReached: request.origin, isComplete };
    participants.delete(electionOf(request));
    dropOldest(participants.set(electionOf(request), met));
    return met;
  }

  function addParticipant(request: IdentifiedMessage, node: NodeId, isSender: boolean): void {
    const met = participants.get(electionOf(request)) ?? resetParticipants(request, false);
    met.highestReached = Math.max(met.highestReached, node);
    if (isSender) met.highestSender = Math.max(met.highestSender, node);
  }

  function checkWinner(event: HistoryEvent, announcement: IdentifiedMessage, { number, node: leader }: Term): void {
    const { kind, origin } = announcement;
    const election = `${electionOf(announcement)}/${number}`;
    const before = outcomes.get(election);
    // An announcement need not name its request. It then reports on the latest request of the node that starts it.
    const isFirst = before === undefined && event.node === origin;
    const met = participants.get(electionOf(announcement)) ?? (isFirst ? latestOf.get(origin) : undefined);
    const highest = (met?.highestSender ?? origin) as NodeId;
    const isWrong = leader < highest || (met?.isComplete === true && leader > met.highestReached);
    mustBeHighest = electionOfKind(kind)?.anyLeads !== true;
    if (before !== undefined && before !== leader)
      winner.recordEvent(
        event,
        'conflict',
        clause`one election was won by ${cluster.name(before)} and by ${cluster.name(leader)}`,
      );
    if (mustBeHighest && isWrong)
      winner.recordEvent(
        event,
        'wrong-value',
        clause`an election was won by ${cluster.name(leader)}, but the highest participant was ${cluster.name(highest)}`,
      );
    outcomes.set(election, leader);
  }

  return {
    on: {
      readsMessage: isElectionKind,
      'message.sent': (event) => {
        const { node, lamport } = event;
        const message = identify(event.message);
        if (message === undefined) return;
        const key = keyOf(message);
        const purpose = purposeOf(message);
        if (message.winner !== undefined) checkWinner(event, message, message.winner);
        // The message starts at this node, so its hop count is reset. A request also resets the count of its reply.
        const startsHere = message.origin === node && purpose !== 'reply';
        if (startsHere) resetHops(key);
        if (startsHere && purpose === 'request') {
          latestOf.set(node, resetParticipants(message, true));
          const reply = replyKindOf(message);
          if (reply !== undefined) resetHops(keyOf({ ...message, kind: reply, way: -message.way }));
        }
        if (purpose === 'request') addParticipant(message, node, true);
        // A reply to a probe starts here, even if a copy of that reply has passed this node before.
        const isNewReply = purpose === 'reply' && askedAt.get(node) === event.trueUs;
        const hops = isNewReply ? 0 : (hopsAt.get(key)?.get(node) ?? 0);
        dropOldest(sent.set(`${node}/${lamport}`, hops));
        dropOldest(sentCopies.set(copyOf(message, node), hops));
      },
      // The node sends this copy again, and another copy may have passed it meanwhile.
      'message.unanswered': (event) => {
        const message = identify(event.message);
        if (message === undefined) return;
        const hops = sentCopies.get(copyOf(message, event.node));
        if (hops !== undefined) hopsAt.get(keyOf(message))?.set(event.node, hops);
      },
      'message.received': (event) => {
        const message = identify(event.message);
        if (message === undefined) return;
        if (purposeOf(message) === 'request') {
          askedAt.set(event.node, event.trueUs);
          addParticipant(message, event.node, false);
        } else askedAt.delete(event.node);
        const key = keyOf(message);
        const hops = (sent.get(`${event.from}/${event.sentLamport}`) ?? 0) + 1;
        (hopsAt.get(key) ?? resetHops(key)).set(event.node, hops);
        farthest = Math.max(farthest, hops);
        if (hops > maxHops())
          hopLimit.recordEvent(
            event,
            'wrong-count',
            clause`${messageNameOf(event.message.kind)} travelled more than ${maxHops()} hops`,
          );
      },
    },
    verdicts(at) {
      if (hopsAt.size === 0) return [];
      return [
        ...winner.verdicts(
          at,
          outcomes.size,
          `${pluralise(outcomes.size, 'ring election')} finished${winner.ifNoViolation(mustBeHighest ? ', and the participant with the highest id always won' : '')}`,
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

/** Returns `undefined` unless the message belongs to a ring election. */
function identify(message: Pick<RingMessage, 'kind'> & Partial<RingMessage>): IdentifiedMessage | undefined {
  const identity = electionOfKind(message.kind)?.identify?.(message);
  return identity && { ...identity, kind: message.kind, way: message.way ?? 1, claimedHops: message.hops };
}

const electionOf = ({ kind, origin, election }: IdentifiedMessage): string =>
  `${electionOfKind(kind)?.name}/${origin}/${election}`;
const keyOf = ({ kind, origin, election, phase, way }: IdentifiedMessage): string =>
  `${kind}/${origin}/${election}/${phase}/${way}`;
const copyOf = (message: IdentifiedMessage, sender: NodeId): string =>
  `${keyOf(message)}/${sender}/${message.claimedHops}`;

const purposeOf = ({ kind }: IdentifiedMessage): Purpose | undefined => electionOfKind(kind)?.purposes[kind];
const replyKindOf = ({ kind }: IdentifiedMessage): string | undefined =>
  kindFor(electionOfKind(kind) ?? { purposes: {} }, 'reply');
