/**
 * Events and watermarks that a node with a bug, or of another version, may send: every field of every kind is left out, and put in
 * another type. None may end the control room, and none that is not whole may reach a checker.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Monitor } from '../../../../../services/console/monitor/monitor.ts';
import { decodeNodeFrame, type FrameSender } from '../../../../../services/console/protocol/node-frames.ts';
import { electionDefaults } from '../../../../../shared/elections/config.ts';
import { mutexDefaults } from '../../../../../shared/locks/config.ts';
import { nodeId } from '../../../../../shared/protocol.ts';
import { ppm } from '../../../../../shared/time.ts';
import { events } from '../../../../../shared/wire/events.ts';
import { arbitrary } from '../../../../fuzz/arbitrary.ts';
import { places, put } from '../../../../fuzz/places.ts';
import { cluster, steady } from '../cast.ts';

const kmc: FrameSender = {
  node: 1,
  cluster: new Map(cluster.map(({ id, role }) => [id, role])),
  wallUs: Date.UTC(2026, 0) * 1_000,
  nowUs: 1e9,
  aheadUs: 0,
  isNewer: false,
};
const others: readonly unknown[] = [undefined, null, 'x', -1.5, {}, [], true, Number.MAX_SAFE_INTEGER];

const room = () =>
  new Monitor(cluster, 'processes', { rho: ppm(200) }, electionDefaults, {
    ...mutexDefaults,
    algorithm: 'central',
    ledger: nodeId(101),
    fencing: true,
  });

type Kind = keyof typeof events;
const kinds = Object.keys(events) as readonly Kind[];

/** An event of this kind, with as much in it as it may have. */
function whole(kind: Kind): Readonly<Record<string, unknown>> {
  const samples = fc.sample(arbitrary(events[kind], { cluster: kmc.cluster, from: { id: 1, incarnation: 1 } }), { numRuns: 15, seed: 1 });
  const richest = samples.toSorted((a, b) => JSON.stringify(b).length - JSON.stringify(a).length)[0] as object;
  return { ...richest, node: 1, incarnation: 1, trueUs: 150_000, clockUs: 150_000, lamport: 3, vector: { 1: 3 }, hybrid: { l: 150_000, c: 0 } };
}

describe.each(kinds)('%s', (kind) => {
  it('is survived with any field missing or of another type, and then judged by nobody', () => {
    const event = whole(kind);
    const known = room();
    const speakers = Object.values(steady(known, {}));
    const node = known.nodes.find(({ id }) => id === 1) ?? expect.fail();
    let [seq, now, left] = [1, 100_000, 0];
    for (const { path } of places(events[kind], event).filter((place) => place.path.length > 0)) {
      for (const other of others) {
        seq += 1;
        now += 100;
        const altered = put({ ...event, seq, trueUs: now, clockUs: now }, path, other);
        const frame = decodeNodeFrame(JSON.stringify({ type: 'events', events: [altered] }), kmc);
        if (frame?.type !== 'events') throw new Error('events are a frame, whatever is wrong with them');
        left += frame.unreadable?.length ?? 0;
        known.handleFrame(node, frame, now);
      }
    }
    // The checkers take what lies before the instant that all nodes have reached.
    for (let i = 1; i <= 3; i += 1) {
      for (const { upto } of speakers) upto(now + i * 1_000);
      known.tick(now + i * 1_000);
    }
    expect(left).toBeGreaterThan(0);
    expect(node.unreadable).toBe(left);
    expect(known.snapshot.state.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });
});

it('is no matter of who speaks: a node tells what others said to it', () => {
  const told = { ...whole('message.received'), seq: 1, from: 5, delayUs: 5, sentLamport: 1 };
  const [request, poll] = [
    { kind: 'cristian.request', attempt: 1, incarnation: 9 },
    { kind: 'berkeley.poll', term: { number: 1, node: 5, incarnation: 7 }, round: 1, probe: 1 },
  ].map((message) => decodeNodeFrame(JSON.stringify({ type: 'events', events: [{ ...told, message }] }), kmc));
  expect([request, poll]).toMatchObject([{ unreadable: [] }, { unreadable: [] }]);
});

describe('true time', () => {
  const event = { ...whole('node.stopped'), seq: 1, trueUs: 5_000_000 };
  const events = (speaker: Partial<FrameSender>) => decodeNodeFrame(JSON.stringify({ type: 'events', events: [event] }), { ...kmc, ...speaker });
  const upto = (speaker: Partial<FrameSender>) =>
    decodeNodeFrame(JSON.stringify({ type: 'upto', trueUs: 5_000_000, messages: {} }), { ...kmc, ...speaker });

  it('of another host is told as the own clock shows it', () => {
    expect(events({ nowUs: 1_000_000, aheadUs: 4_000_000 })).toMatchObject({ events: [{ trueUs: 1_000_000 }] });
    expect(upto({ nowUs: 1_000_000, aheadUs: 4_000_000 })).toMatchObject({ trueUs: 1_000_000 });
  });

  it("that is yet to come is nobody's to tell: it would hold up every later picture", () => {
    expect(events({ nowUs: 1_000_000 })).toMatchObject({ events: [], unreadable: [{ why: 'is yet to come' }] });
    expect(upto({ nowUs: 1_000_000 })).toBeUndefined();
  });
});
