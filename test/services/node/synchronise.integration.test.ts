/**
 * Nodes synchronise over real sockets, their error bounds are correct, and they send their whole history to a console.
 */
import { afterEach, describe, expect, it } from 'vitest';
import { ClockChecker } from '../../../shared/checkers/clock/clock.ts';
import { ppm } from '../../../shared/core/time.ts';
import { watch } from '../../helpers/integration/node/clients.ts';
import {
  createLocalCluster,
  type LocalCluster,
  waitUntilSynchronised,
} from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
afterEach(() => cluster.close());

describe('a cluster', () => {
  it("of three members and a device synchronises by Berkeley's algorithm, with correct error bounds", async () => {
    cluster = await createLocalCluster('1', '2', '3', '101:device');
    await cluster.start(1, { OFFSET_MS: '-300', DRIFT_PPM: '80' });
    await cluster.start(2, { OFFSET_MS: '40', DRIFT_PPM: '-50', WANDER_PPM: '1' });
    await cluster.start(3, { OFFSET_MS: '250', DRIFT_PPM: '10' });
    await cluster.start(101, { OFFSET_MS: '-120' });
    const watchers = await Promise.all([1, 2, 3, 101].map((id) => watch(cluster, id)));
    for (const id of [1, 2, 3, 101]) {
      const { leader, clock } = await waitUntilSynchronised(cluster, id);
      expect(leader).toBe('n3');
      expect(
        Math.abs((clock.offsetFromLeaderUs ?? Number.NaN) - (clock.trueOffsetFromLeaderUs ?? Number.NaN)),
      ).toBeLessThanOrEqual((clock.boundUs ?? 0) + 3);
    }
    const rounds = (): number =>
      watchers[2]?.events.filter(({ kind }) => kind === 'berkeley.round-finished').length ?? 0;
    await until('three rounds are over', () => rounds() >= 3);

    // Every node has reported all its events up to this time.
    const watermark = Math.min(...watchers.map(({ upto }) => upto.at(-1)?.trueUs ?? 0));
    const events = watchers
      .flatMap((w) => w.events.filter(({ trueUs }) => trueUs <= watermark))
      .toSorted((a, b) => a.trueUs - b.trueUs || a.seq - b.seq);
    const checker = new ClockChecker({ rho: ppm(200) });
    for (const event of events) checker.observe(event);
    const verdicts = checker.verdicts();
    expect(verdicts.map(({ rule }) => rule)).toEqual(expect.arrayContaining(['clock.bound', 'clock.monotonic']));
    expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    for (const { events: own, late } of watchers) {
      expect(own.map(({ seq }) => seq)).toEqual(own.map((_, i) => i + 1));
      expect(own.map(({ trueUs }) => trueUs)).toEqual(own.map(({ trueUs }) => trueUs).toSorted((a, b) => a - b));
      expect(late).toEqual([]);
    }
    expect(events.filter(({ kind }) => kind === 'node.started')).toHaveLength(4);
  });

  it("synchronises by Cristian's algorithm, and every request is answered", async () => {
    cluster = await createLocalCluster('1', '2');
    await cluster.start(1, { CLOCK: 'cristian', MUTEX: 'off', OFFSET_MS: '80' });
    await cluster.start(2, { CLOCK: 'cristian', MUTEX: 'off' });
    await waitUntilSynchronised(cluster, 1);
    const { events, upto } = await watch(cluster, 1);
    await until('a watermark', () => upto.length > 0);
    expect(events[0]).toMatchObject({ kind: 'node.started', seq: 1, lamport: 0 });
    // Apart from the replies, the node receives only election messages. Heartbeats are not recorded as messages.
    const received = events.filter((event) => event.kind === 'message.received');
    const kinds = new Set(received.map(({ message }) => message.kind));
    expect([...kinds].filter((kind) => !kind.startsWith('bully.'))).toEqual(['cristian.reply']);
    expect(received.filter(({ delayUs }) => delayUs < 1_000)).toEqual([]);
    const { attempted, delivered } = upto.at(-1)?.messages['cristian.request'] ?? { attempted: 0, delivered: 0 };
    expect(attempted).toBeGreaterThanOrEqual(8);
    expect(attempted - delivered).toBeLessThanOrEqual(1);
  });

  it('counts the messages that links lose, and those sent to a node that is down', async () => {
    cluster = await createLocalCluster('1', '2', '3');
    for (const id of [2, 3]) await cluster.start(id, { LINK_LOSS: '0.5', WAIT_FOR_MEMBERS: 'off' });
    await waitUntilSynchronised(cluster, 2);
    const { messages } = await until('polls were lost, and polls were unanswered', async () => {
      const state = await cluster.state(3);
      const polls = state.messages['berkeley.poll'];
      return polls?.dropped > 0 && polls.unanswered > 0 && state;
    });
    const { attempted, delivered, dropped, unanswered } = messages['berkeley.poll'] as Record<string, number>;
    expect(unanswered).toBeGreaterThan(0);
    expect(attempted).toBeGreaterThanOrEqual((delivered ?? 0) + (dropped ?? 0) + (unanswered ?? 0));
    expect(await cluster.metric(3, 'lockstep_messages_total{kind="berkeley.poll",outcome="dropped"}')).toBeGreaterThan(
      0,
    );
  });
});

describe('a console', () => {
  it("resumes where it left off, and receives every event once, including the node's stop", async () => {
    cluster = await createLocalCluster('1');
    const node = await cluster.start(1);
    const first = await watch(cluster, 1);
    await until('a round', () => first.events.some(({ kind }) => kind.startsWith('berkeley.')));
    first.socket.terminate();
    const lastSeq = first.events.at(-1)?.seq ?? 0;
    const second = await watch(cluster, 1, lastSeq);
    await until('more events', () => second.events.length > 3);
    await cluster.stop(node);
    expect((await second.closed).code).toBe(1001);
    expect(second.events.map(({ seq }) => seq)).toEqual(second.events.map((_, i) => lastSeq + 1 + i));
    expect(second.events.at(-1)).toMatchObject({ kind: 'node.stopped', how: 'left' });
    expect(second.hello).toEqual([expect.objectContaining({ name: 'n1', role: 'member', bootId: expect.any(String) })]);
  });

  it('receives all events if it resumes from a position of an earlier incarnation', async () => {
    cluster = await createLocalCluster('1');
    await cluster.start(1);
    const { events } = await watch(cluster, 1, 1_000_000);
    await until('events', () => events.length > 0);
    expect(events[0]?.seq).toBe(1);
  });

  it('receives an error for an unknown command', async () => {
    cluster = await createLocalCluster('1');
    await cluster.start(1);
    const { socket, results } = await watch(cluster, 1);
    socket.send(JSON.stringify({ type: 'command', id: 'a', verb: 'dance', args: [] }));
    await until('a result', () => results.length > 0);
    expect(results).toEqual([{ type: 'result', id: 'a', ok: false, error: expect.stringContaining('dance') }]);
  });
});
