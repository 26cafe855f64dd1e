/** What becomes of frames that nobody takes, and which frames are counted: a node's world over a mesh that is a list. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { trueNow } from '../../../../services/common/clock.ts';
import { parseCluster } from '../../../../services/common/cluster.ts';
import { NodeRuntime } from '../../../../services/node/runtime.ts';
import { createOscillator } from '../../../../shared/clocks/oscillator.ts';
import { electionDefaults } from '../../../../shared/elections/config.ts';
import { constantDelay } from '../../../../shared/faults/delay.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import { MessageCounter } from '../../../../shared/host/counts.ts';
import { VirtualClock } from '../../../../shared/host/virtual-clock.ts';
import { node } from '../../../../shared/node.ts';
import { incarnation, type NodeId, nodeId, type PersistentState } from '../../../../shared/protocol.ts';
import { microseconds, milliseconds, ppm, seconds } from '../../../../shared/time.ts';
import { nodeConfig } from '../../../../shared/tuning.ts';

let world: NodeRuntime;
let counts: MessageCounter;
let events: HistoryEvent[];
let kept: PersistentState[];
/** Whom the lines name as the leader that are told to everybody. */
let told: (number | null)[];
/** Who is connected, and who takes what it is handed. */
let up: Set<number>;
let takes: Set<number>;
let sent: { readonly to: number; readonly kind: string; readonly held: number }[];

beforeEach(() => {
  [events, kept, sent, told] = [[], [], [], []];
  [up, takes] = [new Set([2, 3]), new Set([2, 3])];
  counts = new MessageCounter([], () => undefined);
});
afterEach(() => world.stop());

/** Node 1 of three members, which elects on a ring and only when it is told to: no election times out during a test. */
function begin(): void {
  const cluster = parseCluster('1=n1@h:1,2=n2@h:2,3=n3@h:3');
  if (!cluster.ok) throw new Error(cluster.errors.join());
  const config = nodeConfig('member', 'berkeley');
  world = new NodeRuntime({
    self: cluster.cluster[0] ?? expect.fail(),
    member: { self: nodeId(1), incarnation: incarnation(7), members: [1, 2, 3].map(nodeId) },
    protocol: node({ ...config, election: { ...electionDefaults, algorithm: 'ring', listen: seconds(100), answerWithin: seconds(100) } }),
    clock: new VirtualClock(createOscillator(trueNow(), microseconds(0), ppm(0))),
    drift: ppm(0),
    rules: [{ does: 'delay', delay: constantDelay(milliseconds(20)) }],
    seed: 1,
    mesh: {
      send(to: NodeId, text: string) {
        const frame = JSON.parse(text);
        if (up.has(to) && takes.has(to) && frame.type === 'message') {
          sent.push({ to, kind: frame.message.kind, held: frame.departed - frame.oracle.sentUs });
        }
        return up.has(to) && takes.has(to);
      },
      broadcast: (frame) => void (frame.type === 'line' && told.push(frame.line.leader)),
    },
    counts,
    stored: undefined,
    persist: (keep) => void kept.push(keep),
    record: (event) => void events.push(event),
  });
}

const kinds = (): readonly string[] => events.map(({ kind }) => kind);
const forwards = (): readonly number[] => sent.filter(({ kind }) => kind === 'ring.election').map(({ to }) => to);

describe('a frame that is passed on', () => {
  it.each([
    ['that is not connected', () => up.delete(2)],
    ['whose connection closes while the frame is on its way', () => takes.delete(2)],
  ])('goes past a neighbour %s', async (_, lose) => {
    begin();
    lose();
    world.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => forwards().length > 0).toBe(true);
    expect(forwards()).toEqual([3]);
    expect(events.filter(({ kind }) => kind === 'election.skipped')).toEqual([expect.objectContaining({ past: 2 })]);
    // A frame counts as delivered once its connection has taken it.
    await expect.poll(() => counts.all()['ring.election']).toEqual({ attempted: 2, delivered: 1, dropped: 0, unanswered: 1 });
  });

  it('and that nobody takes ends with whoever began: it leads, and that is kept before anybody hears of it', async () => {
    begin();
    up.clear();
    world.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => kinds().includes('election.elected')).toBe(true);
    expect(kept).toEqual([{ term: { number: 1, node: 1, incarnation: 7 } }]);
    expect(counts.all()['ring.election']).toMatchObject({ attempted: 2, delivered: 0, unanswered: 2 });
  });
});

describe('heartbeats', () => {
  it('are sent, and are neither counted nor told of', async () => {
    begin();
    up.delete(3);
    await expect.poll(() => sent.filter(({ kind }) => kind === 'heartbeat.beat').length >= 2).toBe(true);
    expect(counts.all()).toEqual({});
    expect(kinds().filter((kind) => kind.startsWith('message.'))).toEqual([]);
  });
});

describe('a connection that is lost and cannot be opened again', () => {
  it('is a reason to suspect a member, and nobody else', () => {
    begin();
    world.handleUnreachable(nodeId(3));
    world.handleUnreachable(nodeId(101));
    expect(events.filter(({ kind }) => kind === 'heartbeat.suspected')).toEqual([expect.objectContaining({ peer: 3, why: 'unreachable' })]);
  });
});

describe('a message', () => {
  it('departs when it is handed over, but for the delay of its link: that this process was busy is no part of the way', async () => {
    begin();
    world.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    // Busy for longer than the link delays: what is due by then departs late.
    const busyUntil = trueNow() + 60_000;
    while (trueNow() < busyUntil);
    await expect.poll(() => forwards().length > 0).toBe(true);
    expect(sent.find(({ kind }) => kind === 'ring.election')?.held).toBeGreaterThan(38_000);
  });
});

describe('the line of a clock', () => {
  it('is told to the others only by whoever leads', async () => {
    begin();
    expect(kinds()).toContain('clock.line');
    expect(told).toEqual([]);
    up.clear();
    world.runCommand({ kind: 'command', command: { kind: 'election.call' } });
    await expect.poll(() => kinds().includes('election.elected')).toBe(true);
    expect(new Set(told)).toEqual(new Set([1]));
  });
});
