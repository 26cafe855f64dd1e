/**
 * Which kinds of link fault are active in a cluster. A fault that hits one message, or that breaks a connection once,
 * does not count as active. Nor does the configured delay.
 */
import type { NodeId } from '../../core/protocol.ts';
import { type LinkFaultRecord, linkFaultOfRecord } from './link-event.ts';
import { endTime } from './overlap.ts';
import type { LinkCommandName, LinkFault } from './types.ts';

export interface ConfiguredLinks {
  readonly loss: number;
  readonly links?: readonly LinkFault<string>[] | undefined;
}

interface Entry {
  readonly verb: LinkCommandName;
  readonly untilUs: number;
  /** The running node that has recorded the fault, and that will record its end. */
  node: NodeId | undefined;
}

const isLasting = (fault: LinkFault<unknown>): boolean =>
  fault.verb !== 'break' && fault.verb !== 'heal' && !('nth' in fault && fault.nth !== undefined);

export class ActiveLinkFaults {
  readonly #configured: readonly LinkCommandName[];
  #entries: readonly Entry[] = [];

  constructor({ loss, links = [] }: ConfiguredLinks = { loss: 0 }) {
    const verbs = links.filter((fault) => isLasting(fault) && fault.verb !== 'delay').map(({ verb }) => verb);
    this.#configured = loss > 0 ? ['lose', ...verbs] : verbs;
  }

  /** Takes a command for the whole cluster, or the part of it that `node` has recorded. */
  add(fault: LinkFault<unknown>, atUs: number, node?: NodeId): void {
    const isHealed = (entry: Entry): boolean => fault.verb === 'heal' && (entry.node ?? node) === node;
    const rest = this.#entries.filter((entry) => entry.untilUs > atUs && !isHealed(entry));
    this.#entries = isLasting(fault) ? [...rest, { verb: fault.verb, untilUs: endTime(fault, atUs), node }] : rest;
  }

  addRecord(record: LinkFaultRecord, atUs: number, node: NodeId): void {
    const fault = record.verb === 'heal' ? { verb: record.verb } : linkFaultOfRecord(record, node);
    this.add({ ...fault, ...(record.lasts !== null && { lasts: record.lasts }) }, atUs, node);
  }

  /** The faults of its links outlast a node's process, until any node records a `heal`. */
  addStop(node: NodeId): void {
    for (const entry of this.#entries) if (entry.node === node) entry.node = undefined;
  }

  at(atUs: number): readonly LinkCommandName[] {
    return [...this.#configured, ...this.#entries.filter(({ untilUs }) => untilUs > atUs).map(({ verb }) => verb)];
  }
}
