/** The node runtime on a fake mesh: undeliverable frames, message counts and clock segments. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { trueNow } from '../../../services/common/clock.ts';
import { parseCluster } from '../../../services/common/cluster.ts';
import type { OutgoingFrame } from '../../../services/node/mesh/outbox.ts';
import { NodeRuntime } from '../../../services/node/runtime.ts';
import { createOscillator } from '../../../shared/algorithms/clocks/oscillator.ts';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { incarnation, type NodeId, nodeId, type PersistentState } from '../../../shared/core/protocol.ts';
import { microseconds, milliseconds, ppm, seconds } from '../../../shared/core/time.ts';
import { MessageCounter } from '../../../shared/runtime/driver/counts.ts';
import { VirtualClock } from '../../../shared/runtime/driver/virtual-clock.ts';
import { constantDelay } from '../../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { node } from '../../../shared/runtime/node/node.ts';
import { nodeConfig } from '../../../shared/runtime/tuning.ts';

let runtime: NodeRuntime;
let counts: MessageCounter;
let events: HistoryEvent[];
let persisted: PersistentState[];
/** The leader in each clock segment that was broadcast. */
let broadcastLeaders: (number | null)[];
/** `up` holds the connected peers, and `accepting` those whose connection accepts a frame. */
let up: Set<number>;
let accepting: Set<number>;
let sent: { readonly to: number; readonly kind: string; readonly held: number }[];
/** If it is set, the mesh keeps every frame here. */
let waiting: OutgoingFrame[] | undefined;

beforeEach(() => {
  waiting = undefined;
  [events, persisted, sent, broadcastLeaders] = [[], [], [], []];
  [up, accepting] = [new Set([2, 3]), new Set([2, 3])];
  counts = new MessageCounter([], () => undefined);
});
afterEach(() => runtime.stop());

/** Starts node 1 of three members, with ring elections. The timeouts are so long that none expires during a test. */
function startNode(delay = milliseconds(20)): void {
  const cluster = parseCluster('1=n1@h:1,2=n2@h:2,3=n3@h:3');
  if (!cluster.ok) throw new Error(cluster.errors.join());
  const config = nodeConfig('member', 'berkeley');
  runtime = new NodeRuntime({
    self: cluster.cluster[0] ?? expect.fail(),
    member: { self: nodeId(1), incarnation: incarnation(7), members: [1, 2, 3].map(nodeId) },
    protocol: node({
      ...config,
      election: { ...electionDefaults, algorithm: 'ring', listen: seconds(100), answerWithin: seconds(100) },
    }),
    clock: new VirtualClock(createOscillator(trueNow(), microseconds(0), ppm(0))),
    drift: ppm(0),
    rules: [{ does: 'delay', delay: constantDelay(delay) }],
    seed: 1,
    mesh: {
      send(to: NodeId, outgoing) {
        if (waiting !== undefined) return void waiting.push(outgoing);
        const frame = JSON.parse(outgoing.encode() ?? expect.fail());
        if (up.has(to) && accepting.has(to) && frame.type === 'message') {
          sent.push({ to, kind: frame.message.kind, held: frame.departed - frame.oracle.sentUs });
        }
        outgoing.onOutcome?.(up.has(to) && accepting.has(to));
      },
      handleWaitingFrames: () => undefined,
      broadcast: (frame) => void (frame.type === 'line' && broadcastLeaders.push(frame.line.leader)),
    },
    counts,
    stored: undefined,
    persist: (state) => void persisted.push(state),
    record: (event) => void events.push(event),
  });
}

const kinds = (): readonly string[] => events.map(({ kind }) => kind);
const forwards = (): readonly number[] => sent.filter(({ kind }) => kind === 'ring.election').map(({ to }) => to);

describe('a ring message', () => {
  it.each([
    ['that is not connected', () => up.delete(2)],
    ['whose connection closes while the frame is on its way', () => accepting.delete(2)],
  ])('skips a neighbour %s', async (_, disconnect) => {
    startNode();
    disconnect();
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => forwards().length > 0).toBe(true);
    expect(forwards()).toEqual([3]);
    expect(events.filter(({ kind }) => kind === 'election.skipped')).toEqual([expect.objectContaining({ past: 2 })]);
    // A frame counts as delivered once its connection has accepted it.
    await expect
      .poll(() => counts.all()['ring.election'])
      .toEqual({ attempted: 2, delivered: 1, dropped: 0, unanswered: 1 });
  });

  it('that no peer accepts makes the initiator the leader, and the term is persisted', async () => {
    startNode();
    up.clear();
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => kinds().includes('election.elected')).toBe(true);
    expect(persisted).toEqual([{ term: { number: 1, node: 1, incarnation: 7 } }]);
    expect(counts.all()['ring.election']).toMatchObject({ attempted: 2, delivered: 0, unanswered: 2 });
  });
});

describe('heartbeats', () => {
  it('are sent, but not counted or recorded', async () => {
    startNode();
    up.delete(3);
    await expect.poll(() => sent.filter(({ kind }) => kind === 'heartbeat.beat').length >= 2).toBe(true);
    expect(counts.all()).toEqual({});
    expect(kinds().filter((kind) => kind.startsWith('message.'))).toEqual([]);
  });
});

describe('a connection that is lost and cannot be opened again', () => {
  it('makes the node suspect a member, but not a device', () => {
    startNode();
    runtime.handleUnreachable(nodeId(3));
    runtime.handleUnreachable(nodeId(101));
    expect(events.filter(({ kind }) => kind === 'heartbeat.suspected')).toEqual([
      expect.objectContaining({ peer: 3, why: 'unreachable' }),
    ]);
  });
});

describe('a message', () => {
  it('has a departure time that excludes the time for which the process was busy', async () => {
    startNode();
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    // Block for longer than the link delay, so that the message departs late.
    const busyUntil = trueNow() + 60_000;
    while (trueNow() < busyUntil);
    await expect.poll(() => forwards().length > 0).toBe(true);
    expect(sent.find(({ kind }) => kind === 'ring.election')?.held).toBeGreaterThan(38_000);
  });

  it('without a link delay is sent and counted in the step that produces it', () => {
    startNode(microseconds(0));
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    expect(forwards()).toEqual([2]);
    expect(counts.all()['ring.election']).toMatchObject({ attempted: 1, delivered: 1 });
  });

  it('without a link delay that is not accepted is reported after the step, and skips the neighbour', async () => {
    startNode(microseconds(0));
    up.delete(2);
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    expect(kinds()).not.toContain('message.unanswered');
    await expect.poll(forwards).toEqual([3]);
  });
});

describe('a message that waits for its link', () => {
  function startElection(): OutgoingFrame {
    startNode(microseconds(0));
    waiting = [];
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    return waiting[0] ?? expect.fail();
  }

  it('departs when it is written', () => {
    const frame = startElection();
    const writtenAfter = trueNow() + 5_000;
    while (trueNow() < writtenAfter);
    const { departed, oracle } = JSON.parse(frame.encode() ?? '');
    expect(departed - oracle.sentUs).toBeGreaterThan(4_000);
  });

  it('is lost if a fault breaks the connection meanwhile', () => {
    const frame = startElection();
    runtime.runCommand({ kind: 'links', fault: { verb: 'break', links: {} } });
    expect(frame.encode()).toBeUndefined();
    expect(counts.all()['ring.election']).toMatchObject({ attempted: 1, dropped: 1 });
  });

  it('is never a clock message', async () => {
    startNode(microseconds(0));
    up.clear();
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => kinds().includes('election.elected')).toBe(true);
    waiting = [];
    const classOf = (kind: string) => waiting?.find((frame) => frame.encode()?.includes(kind))?.withoutLink;
    await expect.poll(() => classOf('berkeley.poll')).toBe('drop');
    await expect.poll(() => classOf('heartbeat.beat')).toBe('keep-latest');
    const critical = waiting.filter(({ isTimeCritical }) => isTimeCritical);
    expect(new Set(critical.map((frame) => JSON.parse(frame.encode()).message.kind))).toEqual(
      new Set(['berkeley.poll']),
    );
  });
});

describe('a clock segment', () => {
  it('is broadcast only by the leader', async () => {
    startNode();
    expect(kinds()).toContain('clock.line');
    expect(broadcastLeaders).toEqual([]);
    up.clear();
    runtime.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => kinds().includes('election.elected')).toBe(true);
    expect(new Set(broadcastLeaders)).toEqual(new Set([1]));
  });
});
