/**
 * An arbiter has one grant to give, and gives it to the first in the order of requests (Maekawa 1985, section 3). It may learn of an
 * earlier request only when it has granted a later one already. Then it asks the holder for its grant back, which a holder gives that
 * cannot enter yet; and each process that may have to wait is told that it failed, so that holders know whether they can enter
 * (Sanders 1987, ACM TOCS 5(3):284-299: in the original of 1985 one of them is not told, and there can be a deadlock).
 */
import type { NodeId } from '../../protocol.ts';
import { excluding, including, nobody, precedes, type Send, type Stamp } from '../lock.ts';
import type { Message } from './messages.ts';

export interface Arbiter {
  readonly granted: Stamp | undefined;
  /** Beside the paper: who else is inside, by grants of earlier starts of this arbiter. It has its grant after the holder. */
  readonly inside: readonly Stamp[];
  /** The holder was asked for the grant; once is enough. */
  readonly inquired: boolean;
  /** The earliest first. */
  readonly queue: readonly Stamp[];
  /** Those in the queue who know that they cannot count on this grant soon. */
  readonly failed: ReadonlySet<NodeId>;
}
export type ArbiterMove = readonly [Arbiter, ...sends: readonly Send<Message>[]];
type Answer = 'maekawa.grant' | 'maekawa.inquire' | 'maekawa.failed';

export const free: Arbiter = { granted: undefined, inside: [], inquired: false, queue: [], failed: nobody };

const say = (kind: Answer, { node: to }: Stamp): Send<Message> => ({ to, message: { kind } });
/** Each process has one request at a time: a later one takes the place of what it asked before. */
const queued = (queue: Arbiter['queue'], stamp: Stamp): Arbiter['queue'] =>
  [...queue.filter(({ node }) => node !== stamp.node), stamp].toSorted((a, b) => (precedes(a, b) ? -1 : 1));

export function requested(a: Arbiter, stamp: Stamp, yields: boolean): ArbiterMove {
  const { granted, queue } = a;
  const waiting = { ...a, queue: queued(queue, stamp) };
  if (granted === undefined) return next(waiting);
  if (!yields) return [waiting];
  const [head] = queue;
  if (!precedes(stamp, granted) || (head !== undefined && precedes(head, stamp)))
    return [{ ...waiting, failed: including(a.failed, stamp.node) }, say('maekawa.failed', stamp)];
  const inquiry = a.inquired ? [] : [say('maekawa.inquire', granted)];
  // Sanders' correction: the one that the newcomer displaces at the head has not been told yet.
  if (head === undefined || a.failed.has(head.node)) return [{ ...waiting, inquired: true }, ...inquiry];
  return [{ ...waiting, inquired: true, failed: including(a.failed, head.node) }, say('maekawa.failed', head), ...inquiry];
}

/** Beside the paper: the process is inside with the grant of an earlier start of this arbiter. */
export const claimed = (a: Arbiter, stamp: Stamp): ArbiterMove => [
  a.granted === undefined ? { ...a, granted: stamp } : { ...a, inside: queued(a.inside, stamp) },
];

/** The holder gives the grant back, and stays in the queue. */
export const yielded = (a: Arbiter, from: NodeId): ArbiterMove =>
  a.granted?.node === from
    ? next({ ...a, granted: undefined, inquired: false, queue: queued(a.queue, a.granted), failed: including(a.failed, from) })
    : [a];

/** The process has left the critical section; or it is gone, and all that it asked for. */
export function released(a: Arbiter, from: NodeId): ArbiterMove {
  const others = (stamps: readonly Stamp[]): readonly Stamp[] => stamps.filter(({ node }) => node !== from);
  const left = { ...a, inside: others(a.inside), queue: others(a.queue), failed: excluding(a.failed, from) };
  return a.granted?.node === from ? next({ ...left, granted: undefined, inquired: false }) : [left];
}

function next(a: Arbiter): ArbiterMove {
  const [other, ...inside] = a.inside;
  if (other !== undefined) return [{ ...a, granted: other, inside }];
  const [granted, ...queue] = a.queue;
  return granted === undefined ? [a] : [{ ...a, granted, queue, failed: excluding(a.failed, granted.node) }, say('maekawa.grant', granted)];
}
