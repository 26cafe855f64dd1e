/**
 * The arbiter of Maekawa's lock, which some textbooks call a voter. It has one grant (its vote), which goes to the
 * earliest request (Maekawa 1985, section 3). If an earlier request arrives after a later one was granted, the arbiter
 * sends INQUIRE to the holder, which returns (yields) the grant if it cannot enter yet. Every node that may have to
 * wait is sent FAILED. That is how a holder learns that it cannot enter yet. The 1985 version omits one of these FAILED
 * messages and can deadlock (Sanders 1987, ACM TOCS 5(3):284-299).
 */
import type { NodeId } from '../../../core/protocol.ts';
import { excluding, including, noNodes, precedes, type RequestStamp, type Send } from '../lock.ts';
import type { Message } from './messages.ts';

export interface Arbiter {
  readonly granted: RequestStamp | undefined;
  /**
   * Not in the paper: other nodes in the critical section with a grant from an earlier incarnation of this arbiter.
   * They get the grant next.
   */
  readonly inside: readonly RequestStamp[];
  /** True once INQUIRE has been sent to the current holder. */
  readonly inquired: boolean;
  /** The waiting requests, earliest first. */
  readonly queue: readonly RequestStamp[];
  /** The queued nodes that know that they must wait: they were sent FAILED, or have yielded. */
  readonly failed: ReadonlySet<NodeId>;
}
export type ArbiterMove = readonly [Arbiter, ...sends: readonly Send<Message>[]];
type Answer = 'maekawa.grant' | 'maekawa.inquire' | 'maekawa.failed';

export const idleArbiter: Arbiter = { granted: undefined, inside: [], inquired: false, queue: [], failed: noNodes };

const send = (kind: Answer, { node: to }: RequestStamp): Send<Message> => ({ to, message: { kind } });
/** A node has one request at a time, so a new request replaces its previous one. */
const enqueue = (queue: Arbiter['queue'], stamp: RequestStamp): Arbiter['queue'] =>
  [...queue.filter(({ node }) => node !== stamp.node), stamp].toSorted((a, b) => (precedes(a, b) ? -1 : 1));

export function handleRequest(arbiter: Arbiter, stamp: RequestStamp, yields: boolean): ArbiterMove {
  const { granted, queue } = arbiter;
  const waiting = { ...arbiter, queue: enqueue(queue, stamp) };
  if (granted === undefined) return grantNext(waiting);
  if (!yields) return [waiting];
  const [head] = queue;
  if (!precedes(stamp, granted) || (head !== undefined && precedes(head, stamp)))
    return [{ ...waiting, failed: including(arbiter.failed, stamp.node) }, send('maekawa.failed', stamp)];
  const inquiry = arbiter.inquired ? [] : [send('maekawa.inquire', granted)];
  // Sanders' correction: send FAILED to the request that the new one displaces from the head of the queue.
  if (head === undefined || arbiter.failed.has(head.node)) return [{ ...waiting, inquired: true }, ...inquiry];
  return [
    { ...waiting, inquired: true, failed: including(arbiter.failed, head.node) },
    send('maekawa.failed', head),
    ...inquiry,
  ];
}

/**
 * Not in the paper: a node reports that it is in the critical section with a grant from an earlier incarnation of this
 * arbiter.
 */
export const handleClaim = (arbiter: Arbiter, stamp: RequestStamp): ArbiterMove => [
  arbiter.granted === undefined
    ? { ...arbiter, granted: stamp }
    : { ...arbiter, inside: enqueue(arbiter.inside, stamp) },
];

/** The holder returns the grant and rejoins the queue. */
export const handleYield = (arbiter: Arbiter, from: NodeId): ArbiterMove =>
  arbiter.granted?.node === from
    ? grantNext({
        ...arbiter,
        granted: undefined,
        inquired: false,
        queue: enqueue(arbiter.queue, arbiter.granted),
        failed: including(arbiter.failed, from),
      })
    : [arbiter];

export const hasRequestOf = ({ granted, inside, queue }: Arbiter, peer: NodeId): boolean =>
  [granted, ...inside, ...queue].some((stamp) => stamp?.node === peer);

/** Removes a node's grant and request, because it has exited, restarted or crashed. */
export function handleRelease(arbiter: Arbiter, from: NodeId): ArbiterMove {
  const withoutSender = (stamps: readonly RequestStamp[]): readonly RequestStamp[] =>
    stamps.filter(({ node }) => node !== from);
  const remaining = {
    ...arbiter,
    inside: withoutSender(arbiter.inside),
    queue: withoutSender(arbiter.queue),
    failed: excluding(arbiter.failed, from),
  };
  return arbiter.granted?.node === from
    ? grantNext({ ...remaining, granted: undefined, inquired: false })
    : [remaining];
}

function grantNext(arbiter: Arbiter): ArbiterMove {
  const [other, ...inside] = arbiter.inside;
  if (other !== undefined) return [{ ...arbiter, granted: other, inside }];
  const [granted, ...queue] = arbiter.queue;
  return granted === undefined
    ? [arbiter]
    : [{ ...arbiter, granted, queue, failed: excluding(arbiter.failed, granted.node) }, send('maekawa.grant', granted)];
}
