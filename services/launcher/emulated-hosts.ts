/**
 * Emulates several hosts on one machine. Nodes are assigned to the hosts round-robin. Each host's clock has an offset
 * from true time, and the host reports an error bound that is at least as large as that offset.
 */
import type { LabNode } from './cluster.ts';

/**
 * The error bound that each emulated host reports. The offsets below give two cases. Two hosts with large opposite
 * offsets differ by more than the error bound of a node's synchronised clock. Two hosts near true time differ by less.
 */
const errorBoundMs = 5;
const offsetsMs = [0, 3, -4, 2];

/** Returns the value of TRUE_TIME for a host, numbered from zero. The console runs on the first host. */
export const emulatedTrueTime = (host: number): string =>
  `host-${host + 1}:${offsetsMs[host % offsetsMs.length]}:${errorBoundMs}`;

export const assignToHosts = (nodes: readonly LabNode[], hosts: number): readonly LabNode[] =>
  nodes.map((node, i) => ({ ...node, env: { ...node.env, TRUE_TIME: emulatedTrueTime(i % hosts) } }));
