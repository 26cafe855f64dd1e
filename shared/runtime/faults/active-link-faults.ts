/**
 * Which kinds of link fault are active in a cluster. A fault that hits one message, or that breaks a connection once,
 * does not count as active. Nor does the configured delay.
 */
import type { NodeId } from '../../core/protocol.ts';
import type { EventOf } from '../history.ts';
import { type LinkFaultRecord, linkFaultOfRecord } from './link-event.ts';
import { isLasting } from './overlap.ts';
import type { LinkFault } from './types.ts';

export interface ConfiguredLinks {
  readonly loss: number;
  readonly links?: readonly LinkFault<string>[] | undefined;
}

/** A fault of the links from one node, as that node has recorded it. */
export interface RecordedLinkFault {
  readonly from: NodeId;
  readonly record: LinkFaultRecord;
  readonly sinceUs: number;
  readonly untilUs: number;
  /** The running node that has recorded the fault, and that will record its end. */
  readonly node: NodeId | undefined;
}

export const countsAsActive = (fault: LinkFault<unknown>): boolean =>
  isLasting(fault) && !('nth' in fault && fault.nth !== undefined);

/** The faults that `heal` leaves in place. */
export const listConfiguredFaults = ({ loss, links = [] }: ConfiguredLinks): readonly LinkFault<string>[] => [
  ...(loss > 0 ? [{ verb: 'lose', links: {}, probability: loss } as const] : []),
  ...links.filter((fault) => countsAsActive(fault) && fault.verb !== 'delay'),
];

export function addLinkFault(
  faults: readonly RecordedLinkFault[],
  record: EventOf<'link.shaped'>,
): readonly RecordedLinkFault[] {
  const { node, verb, lasts, trueUs } = record;
  const isHealed = (fault: RecordedLinkFault): boolean => verb === 'heal' && (fault.node ?? node) === node;
  const rest = faults.filter((fault) => fault.untilUs > trueUs && !isHealed(fault));
  if (verb === 'heal' || !countsAsActive(linkFaultOfRecord(record, node))) return rest;
  const untilUs = trueUs + (lasts ?? Number.POSITIVE_INFINITY);
  return [...rest, { from: node, record, sinceUs: trueUs, untilUs, node }];
}

/** The faults of its links outlast a node's process, until any node records a `heal`. */
export const releaseLinkFaults = (faults: readonly RecordedLinkFault[], node: NodeId): readonly RecordedLinkFault[] =>
  faults.some((fault) => fault.node === node)
    ? faults.map((fault) => (fault.node === node ? { ...fault, node: undefined } : fault))
    : faults;
