/** Tests the causal cone of a message: its causal past, its causal future, and the concurrent events. */
import { expect, it } from 'vitest';
import { coneAround } from '../../../../../services/web/data/analysis/cone.ts';
import type { Message } from '../../../../../services/web/data/history/messages.ts';
import { seconds } from '../../../../../shared/core/time.ts';
import { computeVectors, coneByVectors, coneOf, createHostNamer } from '../../../../../shared/histories/causality.ts';
import type { ConsoleEvent } from '../../../../../shared/monitor/frames/live-frames.ts';
import { randomCluster } from '../../../../../shared/simulation/simulator/random-cluster.ts';
import { runScenario } from '../../../../../shared/simulation/simulator/run-scenario.ts';

let seq = 0;
const eventAt = (node: number, lamport: number, kind: string, fields: object): ConsoleEvent => {
  seq += 1;
  return {
    seq,
    node,
    incarnation: 1,
    trueUs: lamport * 1_000,
    clockUs: 0,
    lamport,
    vector: {},
    hybrid: { l: 0, c: 0 },
    kind,
    message: { kind: 'bully.ok' },
    ...fields,
  };
};
const sent = (from: number, to: number, lamport: number): ConsoleEvent =>
  eventAt(from, lamport, 'message.sent', { to });
const received = (from: number, to: number, sentLamport: number, lamport: number): ConsoleEvent =>
  eventAt(to, lamport, 'message.received', { from, sentLamport, delayUs: (lamport - sentLamport) * 1_000 });

it('follows only messages', () => {
  // A chain of messages goes from 1 to 2 to 3 to 1. An earlier message from 3 to 1 is concurrent with the chosen one.
  const history = [
    sent(1, 2, 1),
    sent(3, 1, 1),
    received(1, 2, 1, 2),
    received(3, 1, 1, 3),
    sent(2, 3, 3),
    received(2, 3, 3, 4),
    sent(3, 1, 5),
    received(3, 1, 5, 6),
  ];
  const [, , first, concurrent, , chosen, , last] = history.map((event) => event.seq);
  const of: Message = {
    id: chosen ?? 0,
    kind: 'bully.ok',
    from: 2,
    to: 3,
    sentUs: 3_000,
    delayUs: 1_000,
    outcome: 'received',
  };
  const cone = coneAround(of, [...history, eventAt(1, 0, 'node.silent', {})]);
  expect([...(cone?.past ?? [])]).toEqual([first]);
  expect([...(cone?.future ?? [])]).toEqual([last]);
  expect(cone?.past.has(concurrent ?? 0) || cone?.future.has(concurrent ?? 0)).toBe(false);
  expect(cone?.counts).toEqual({ past: 2, future: 2, concurrent: 2 });
});

it('follows heartbeats too, and marks where one leads to another lane', () => {
  // A heartbeat goes from 3 to 1, a message from 1 to 2, and a heartbeat from 2 to 3.
  const history = [
    eventAt(3, 1, 'mutex.exited', { vector: { 3: 1 } }),
    eventAt(3, 3, 'mutex.requested', { vector: { 3: 3 } }),
    { ...sent(1, 2, 4), vector: { 1: 2, 3: 2 } },
    { ...received(1, 2, 4, 5), vector: { 1: 2, 2: 1, 3: 2 } },
    { ...sent(3, 1, 8), vector: { 1: 2, 2: 2, 3: 5 } },
    { ...received(3, 1, 8, 9), vector: { 1: 3, 2: 2, 3: 5 } },
  ];
  const of: Message = {
    id: history[3]?.seq ?? 0,
    kind: 'bully.ok',
    from: 1,
    to: 2,
    sentUs: 4_000,
    delayUs: 1_000,
    outcome: 'received',
  };
  expect(coneAround(of, history)).toMatchObject({
    counts: { past: 1, future: 2, concurrent: 1 },
    hiddenEntries: [history[0], history[4]],
  });
  expect(coneAround(of, history, true)).toMatchObject({
    counts: { past: 0, future: 0, concurrent: 4 },
    hiddenEntries: undefined,
  });
  // After a restart, the vector of node 3 would place its new events in the past.
  expect(
    coneAround(of, [...history, eventAt(3, 10, 'mutex.requested', { vector: { 3: 1 }, incarnation: 2 })])
      ?.hiddenEntries,
  ).toBeUndefined();
});

it('only grows with heartbeats, and has no later event in its past', () => {
  const { history } = runScenario({ ...randomCluster(3, { maxFaults: 0, mutex: 'central' }), span: seconds(8) });
  for (const chosen of history.filter((_, i) => i % 200 === 100)) {
    const [drawn, whole] = [coneOf(history, chosen, chosen), coneByVectors(history, chosen, chosen) ?? expect.fail()];
    expect([...drawn.past].filter((event) => !whole.past.has(event))).toEqual([]);
    expect([...drawn.future].filter((event) => !whole.future.has(event))).toEqual([]);
    expect([...whole.past].filter(({ trueUs }) => trueUs > chosen.trueUs)).toEqual([]);
  }
});

it('is undefined for a message that is no longer stored', () => {
  const of: Message = {
    id: 9_999,
    kind: 'bully.ok',
    from: 2,
    to: 3,
    sentUs: 3_000,
    delayUs: 1_000,
    outcome: 'received',
  };
  expect(coneAround(of, [])).toBeUndefined();
});

it('agrees with vector clocks, even across restarts', () => {
  const { history } = runScenario({ ...randomCluster(3, { kinds: ['crash'], mutex: 'central' }), span: seconds(20) });
  expect(history.some(({ incarnation }) => incarnation > 1)).toBe(true);
  const hostOf = createHostNamer(history, new Map());
  const vectors = computeVectors(history, hostOf);
  type Event = (typeof history)[number];
  const isBefore = (a: Event, b: Event): boolean =>
    (vectors.get(b)?.[hostOf(a)] ?? 0) >= (vectors.get(a)?.[hostOf(a)] ?? 0);
  for (const chosen of history.filter((_, i) => i % 500 === 100)) {
    const { past, future } = coneOf(history, chosen, chosen);
    expect(
      history.filter(
        (event) => past.has(event) !== isBefore(event, chosen) || future.has(event) !== isBefore(chosen, event),
      ),
    ).toEqual([]);
  }
});
