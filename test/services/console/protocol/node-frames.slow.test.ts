/**
 * Malformed events and watermarks, as a faulty node or another version may send: each field of each kind is omitted or
 * given another type. The monitor must not throw, and no malformed event may reach a checker.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeNodeFrame, type FrameSender } from '../../../../services/console/protocol/node-frames.ts';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { ppm } from '../../../../shared/core/time.ts';
import { Monitor } from '../../../../shared/monitor/monitor.ts';
import { events } from '../../../../shared/runtime/wire/events.ts';
import { arbitrary } from '../../../helpers/fuzz/arbitrary.ts';
import { places, put } from '../../../helpers/fuzz/places.ts';
import { cluster, startNodes } from '../../../helpers/unit/fake-nodes.ts';
import { isFailureBeyondGaps } from '../../../helpers/verdicts.ts';

const kmc: FrameSender = {
  node: 1,
  cluster: new Map(cluster.map(({ id, role }) => [id, role])),
  wallUs: Date.UTC(2026, 0) * 1_000,
  nowUs: 1e9,
  aheadUs: 0,
};
const replacements: readonly unknown[] = [undefined, null, 'x', -1.5, {}, [], true, Number.MAX_SAFE_INTEGER];

const newMonitor = () =>
  new Monitor(cluster, 'processes', { rho: ppm(200) }, electionDefaults, {
    ...mutexDefaults,
    algorithm: 'central',
    ledger: nodeId(101),
    fencing: true,
  });

type Kind = keyof typeof events;
const kinds = Object.keys(events) as readonly Kind[];

/** Returns a valid event of this kind with as many fields as possible. */
async function validEvent(kind: Kind): Promise<Readonly<Record<string, unknown>>> {
  const samples = await fc.sample(arbitrary(events[kind], { cluster: kmc.cluster, from: { id: 1, incarnation: 1 } }), {
    numRuns: 15,
    seed: 1,
  });
  const richest = samples.toSorted((a, b) => JSON.stringify(b).length - JSON.stringify(a).length)[0] as object;
  return {
    ...richest,
    node: 1,
    incarnation: 1,
    trueUs: 150_000,
    clockUs: 150_000,
    lamport: 3,
    vector: { 1: 3 },
    hybrid: { l: 150_000, c: 0 },
  };
}

describe.each(kinds)('%s', (kind) => {
  it('with a missing or mistyped field is counted as unreadable and not checked', async () => {
    const event = await validEvent(kind);
    const monitor = newMonitor();
    const nodes = Object.values(startNodes(monitor, {}));
    const node = monitor.nodes.find(({ id }) => id === 1) ?? expect.fail();
    let [seq, now, unreadable] = [1, 100_000, 0];
    for (const { path } of places(events[kind], event).filter((place) => place.path.length > 0)) {
      for (const replacement of replacements) {
        seq += 1;
        now += 100;
        const altered = put({ ...event, seq, trueUs: now, clockUs: now }, path, replacement);
        const frame = decodeNodeFrame(JSON.stringify({ type: 'events', events: [altered] }), kmc);
        if (frame?.type !== 'events') throw new Error('a frame with malformed events must still be decoded');
        unreadable += frame.unreadable?.length ?? 0;
        monitor.handleFrame(node, frame, now);
      }
    }
    // The checkers see only events before the lowest watermark.
    for (let i = 1; i <= 3; i += 1) {
      for (const { upto } of nodes) upto(now + i * 1_000);
      monitor.tick(now + i * 1_000);
    }
    expect(unreadable).toBeGreaterThan(0);
    expect(node.unreadable).toBe(unreadable);
    expect(monitor.snapshot.state.verdicts.filter(isFailureBeyondGaps)).toEqual([]);
  });
});

it('accepts an event that contains a message from another node', async () => {
  const received = { ...(await validEvent('message.received')), seq: 1, from: 5, delayUs: 5, sentLamport: 1 };
  const [request, poll] = [
    { kind: 'cristian.request', attempt: 1, incarnation: 9 },
    { kind: 'berkeley.poll', term: { number: 1, node: 5, incarnation: 7 }, round: 1, probe: 1 },
  ].map((message) => decodeNodeFrame(JSON.stringify({ type: 'events', events: [{ ...received, message }] }), kmc));
  expect([request, poll]).toMatchObject([{ unreadable: [] }, { unreadable: [] }]);
});

describe('a true time', async () => {
  const event = { ...(await validEvent('node.stopped')), seq: 1, trueUs: 5_000_000 };
  const events = (sender: Partial<FrameSender>) =>
    decodeNodeFrame(JSON.stringify({ type: 'events', events: [event] }), { ...kmc, ...sender });
  const upto = (sender: Partial<FrameSender>) =>
    decodeNodeFrame(JSON.stringify({ type: 'upto', trueUs: 5_000_000, messages: {} }), { ...kmc, ...sender });

  it("from another host is converted to the console's clock", () => {
    expect(events({ nowUs: 1_000_000, aheadUs: 4_000_000 })).toMatchObject({ events: [{ trueUs: 1_000_000 }] });
    expect(upto({ nowUs: 1_000_000, aheadUs: 4_000_000 })).toMatchObject({ trueUs: 1_000_000 });
  });

  it('in the future is rejected, because it would block later snapshots', () => {
    expect(events({ nowUs: 1_000_000 })).toMatchObject({
      events: [],
      unreadable: [{ why: 'its time is in the future' }],
    });
    expect(upto({ nowUs: 1_000_000 })).toBeUndefined();
  });
});
