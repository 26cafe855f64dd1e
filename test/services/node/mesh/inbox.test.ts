/** When frames are handled: after all have been timestamped, in order, and at most 200 in a turn of the event loop. */
import { expect, it, onTestFinished } from 'vitest';
import { Alarms } from '../../../../services/common/alarm.ts';
import { trueNow } from '../../../../services/common/clock.ts';
import { Inbox } from '../../../../services/node/mesh/inbox.ts';
import { Link } from '../../../../services/node/mesh/link.ts';
import { TokenBucket } from '../../../../services/node/mesh/rate-limit.ts';
import { FakeSocket } from '../../../helpers/unit/fake-socket.ts';

const nextTurn = () => new Promise(setImmediate);

it('timestamps the frames of all links before it handles the first', async () => {
  const inbox = new Inbox();
  const handled = [];
  const frame = {
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 7, c: 0 } },
    message: { kind: 'node.leader', term: { number: 1, node: 1, incarnation: 1 } },
    departed: 5,
    oracle: { sentUs: 5 },
  };
  for (const peer of [1, 2, 3]) {
    const socket = new FakeSocket();
    onTestFinished(() => socket.terminate());
    const onFrame = (_, arrived) => handled.push({ peer, arrived });
    const resources = { inbox, rateLimit: new TokenBucket(trueNow()), pingMs: 60_000 };
    new Link(socket.socket, { peer }, resources, { onFrame, onClosed: () => undefined });
    socket.receive(frame);
  }
  const readUs = trueNow();
  expect(handled).toEqual([]);
  await nextTurn();
  expect(handled.map(({ peer }) => peer)).toEqual([1, 2, 3]);
  expect(handled.filter(({ arrived }) => arrived > readUs)).toEqual([]);
});

it.each([1, 3, 200])('lets no frame wait for a later turn if %i arrive in each', async (perTurn) => {
  const inbox = new Inbox();
  let handled = 0;
  for (let arrived = perTurn; arrived < 700; arrived += perTurn) {
    for (let i = 0; i < perTurn; i++) inbox.enqueue(() => handled++);
    await nextTurn();
    expect(handled).toBe(arrived);
  }
});

it.each([false, true])(
  'handles 200 frames in a turn and the rest later, in order; asked early: %s',
  async (isAsked) => {
    const inbox = new Inbox();
    const handled: number[] = [];
    for (let i = 0; i < 450; i++) inbox.enqueue(() => handled.push(i));
    const turns = [];
    while (handled.length < 450) {
      if (isAsked) inbox.handleWaiting();
      await nextTurn();
      turns.push(handled.length);
    }
    expect(turns).toEqual([200, 400, 450]);
    expect(handled).toEqual(handled.toSorted((a, b) => a - b));
  },
);

it('handles a frame before an alarm that has waited for the sockets to be read', async () => {
  const inbox = new Inbox();
  const order = [];
  new Alarms(() => inbox.handleWaiting()).at(trueNow(), () => order.push('timeout'));
  inbox.enqueue(() => order.push('answer'));
  await nextTurn();
  expect(order).toEqual(['answer', 'timeout']);
});
