/** A small cluster of fake nodes that send frames to a monitor. */

import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { ppm } from '../../../shared/core/time.ts';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import type { ClockSegment } from '../../../shared/runtime/oracle.ts';

export const cluster = [
  { id: nodeId(1), name: 'kmc', role: 'member' as const },
  { id: nodeId(2), name: 'mit', role: 'member' as const },
  { id: nodeId(5), name: 'master', role: 'member' as const },
  { id: nodeId(101), name: 'mobile', role: 'device' as const },
];

export const createMonitor = (rho = 200): Monitor =>
  new Monitor(cluster, 'processes', { rho: ppm(rho) }, electionDefaults);

/** Numbers without their brands. */
type Loose<T> = {
  readonly [K in keyof T]?: T[K] extends number | undefined
    ? number
    : T[K] extends number | null
      ? number | null
      : T[K];
};

/** The clock segment of a follower of node 5, with an offset of 0 and an error bound of 1 ms. */
const segment = (change: Loose<ClockSegment> = {}): Loose<ClockSegment> => ({
  trueUs: 0,
  errorUs: 0,
  ratePpm: 0,
  driftPpm: 0,
  frequencyPpm: 0,
  pendingUs: 0,
  slewing: false,
  offsetUs: 0,
  offsetPpm: 0,
  boundUs: 1_000,
  boundPpm: 0,
  status: 'synchronized',
  leader: 5,
  term: '1.5.7',
  ...change,
});

export interface FakeNode {
  readonly node: NodeRecord;
  /** Sends the hello frame of this incarnation. */
  hello(incarnation?: number, bootId?: string): void;
  event(kind: string, fields: Readonly<Record<string, unknown>>, seq?: number): void;
  sendSegment(change: Loose<ClockSegment>): void;
  upto(trueUs: number, nowUs?: number, messages?: Readonly<Record<string, number>>): void;
}

/** Returns a fake node that sends frames to the monitor under this name. */
export function fakeNodeOf(monitor: Monitor, name: string): FakeNode {
  const node = monitor.nodes.find((n) => n.name === name);
  if (node === undefined) throw new Error(`no node ${name}`);
  let seq = 0;
  let now = 0;
  let currentIncarnation = 1;
  const event: FakeNode['event'] = (kind, fields, at = seq + 1) => {
    seq = at;
    const consoleEvent = {
      seq,
      node: node.id,
      incarnation: currentIncarnation,
      trueUs: now,
      clockUs: now,
      lamport: seq,
      vector: {},
      hybrid: { l: now, c: 0 },
      ...fields,
      kind,
    };
    monitor.handleFrame(node, { type: 'events', events: [consoleEvent as ConsoleEvent] }, now);
  };
  return {
    node,
    hello(incarnation = 1, bootId = 'boot') {
      currentIncarnation = incarnation;
      seq = 0;
      monitor.handleFrame(node, { type: 'hello', bootId, name, role: node.role, incarnation, trueUs: now }, now);
    },
    event,
    sendSegment: (change) => event('clock.line', segment(change)),
    upto(trueUs, nowUs = trueUs, messages = {}) {
      now = trueUs;
      const counts = Object.entries(messages).map(([kind, n]) => [
        kind,
        { attempted: n, delivered: n, dropped: 0, unanswered: 0 },
      ]);
      monitor.handleFrame(node, { type: 'upto', trueUs, messages: Object.fromEntries(counts) }, nowUs);
    },
  };
}

/**
 * Starts all nodes except those in `later`. master leads with a perfect clock, and the others have the given errors.
 */
export function startNodes(
  monitor: Monitor,
  errors: Readonly<Record<string, number>>,
  ...later: readonly string[]
): Readonly<Record<string, FakeNode>> {
  const nodes = Object.fromEntries(cluster.map(({ name }) => [name, fakeNodeOf(monitor, name)]));
  for (const [name, node] of Object.entries(nodes)) {
    if (later.includes(name)) continue;
    node.hello();
    node.sendSegment({
      errorUs: errors[name] ?? 0,
      offsetUs: -(errors[name] ?? 0),
      ...(name === 'master' ? { boundUs: 0, offsetUs: 0 } : {}),
    });
    node.upto(100_000);
  }
  return nodes;
}
