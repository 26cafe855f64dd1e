/**
 * Emulates several hosts on one machine. Nodes are assigned round-robin, and each host's clock has an offset that is within its reported error bound.
 */
import type { LabNode } from './cluster.ts';

/**
 * The error bound of each emulated host. Two hosts with large opposite offsets differ by more than a node's error bound; two hosts near true time do
 * not.
 */
const errorBoundMs = 5;
const offsetsMs = [0, 3, -4, 2];

/** Returns the value of TRUE_TIME for a host, numbered from zero. The console runs on the first host. */
export const emulatedTrueTime = (host: number): string => `host-${host + 1}:${offsetsMs[host % offsetsMs.length]}:${errorBoundMs}`;

export const assignToHosts = (nodes: readonly LabNode[], hosts: number): readonly LabNode[] =>
  nodes.map((node, i) => ({ ...node, env: { ...node.env, TRUE_TIME: emulatedTrueTime(i % hosts) } }));
