/** One connection to a peer: pings, timeouts, the rate limit and the queue limit. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { trueNow } from '../../../../services/common/clock.ts';
import { Inbox } from '../../../../services/node/mesh/inbox.ts';
import { Link } from '../../../../services/node/mesh/link.ts';
import { TokenBucket } from '../../../../services/node/mesh/rate-limit.ts';
import { FakeSocket } from '../../../helpers/unit/fake-socket.ts';

const frame = {
  type: 'message',
  seq: 1,
  stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 7, c: 0 } },
  message: { kind: 'node.leader', term: { number: 1, node: 1, incarnation: 1 } },
  departed: 5,
  oracle: { sentUs: 5 },
};

let socket: FakeSocket;
let inbox: Inbox;
let link: Link;
let received: string[];
let closed: string[];
beforeEach(() => {
  vi.useFakeTimers();
  socket = new FakeSocket();
  inbox = new Inbox();
  received = [];
  closed = [];
  link = new Link(
    socket.socket,
    { peer: 2, incarnation: 1 },
    { inbox, rateLimit: new TokenBucket(trueNow()), pingMs: 500 },
    {
      onFrame: ({ type }) => received.push(type),
      onRejected: (reason) => received.push(reason),
      onConfirmed: () => received.push('confirmed'),
      onClosed: (why) => closed.push(why),
    },
  );
});
afterEach(() => {
  socket.terminate();
  vi.useRealTimers();
});

describe('a link', () => {
  it('pings the peer only while it is silent', () => {
    vi.advanceTimersByTime(500);
    expect(socket.pings).toBe(0);
    vi.advanceTimersByTime(500);
    expect(socket.pings).toBe(1);
    for (let i = 0; i < 5; i++) {
      socket.receive(frame);
      vi.advanceTimersByTime(500);
    }
    expect(socket.pings).toBe(1);
  });

  it('that waits for a ping sends its own only in the last interval', () => {
    const other = new FakeSocket();
    const resources = { inbox, rateLimit: new TokenBucket(trueNow()), pingMs: 500, waitsForPing: true };
    new Link(other.socket, { peer: 1, incarnation: 1 }, resources, { onClosed: () => undefined });
    for (let i = 0; i < 5; i++) {
      vi.advanceTimersByTime(1_000);
      other.emit('ping');
    }
    expect(other.pings).toBe(0);
    vi.advanceTimersByTime(1_500);
    expect(other.pings).toBe(1);
    other.terminate();
  });

  it('closes after three silent intervals, and reports that once', () => {
    vi.advanceTimersByTime(1_500);
    expect(closed).toEqual([]);
    vi.advanceTimersByTime(500);
    inbox.handleWaiting();
    expect(closed).toEqual(['it sent nothing and answered no ping for 1.5 s']);
    vi.advanceTimersByTime(5_000);
    expect(closed).toHaveLength(1);
  });

  it('stays open while the peer sends anything', () => {
    for (let i = 0; i < 20; i++) {
      vi.advanceTimersByTime(1_000);
      if (i % 2 === 0) socket.emit('pong');
      else socket.receive(frame);
    }
    expect(closed).toEqual([]);
    expect(link.open).toBe(true);
  });

  it('that must be confirmed reads first, and is ready only after the pong of that very ping', () => {
    link.confirm();
    expect([link.isReady, socket.pings]).toEqual([false, 0]);
    vi.advanceTimersByTime(1);
    socket.emit('pong', Buffer.from(''));
    expect([link.isReady, received]).toEqual([false, []]);
    socket.emit('pong', Buffer.from(socket.lastPing));
    expect([link.isReady, received]).toEqual([true, ['confirmed']]);
  });

  it.each([
    ['was working', () => undefined, true],
    ['was silent', () => vi.advanceTimersByTime(2_000), false],
    ['awaited its confirmation', () => link.confirm(), false],
  ])('that %s tells whether the peer ended it', (_, before, expected) => {
    before();
    socket.close(1006);
    expect(link.wasEndedByPeer).toBe(expected);
  });

  it('counts pings towards the rate limit', () => {
    for (let i = 0; i < 1_100; i++) socket.emit('ping');
    expect(received).toEqual(['rate']);
    expect(socket.closedWith).toBe(1008);
  });

  it.each([
    ['closes the connection', () => socket.close(1001)],
    [
      'resets the connection',
      () => {
        socket.emit('error', Object.assign(new Error('reset'), { code: 'ECONNRESET' }));
        socket.close(1006);
      },
    ],
  ])('reads the waiting frames if the peer %s, and then reports the end', (_, end) => {
    for (let i = 0; i < 201; i++) socket.receive(frame);
    end();
    inbox.handleWaiting();
    expect([received.length, closed.length]).toEqual([200, 0]);
    vi.advanceTimersByTime(2);
    expect([received.length, closed.length]).toEqual([201, 1]);
  });

  it('discards the waiting frames if this node closes the connection', () => {
    for (let i = 0; i < 201; i++) socket.receive(frame);
    inbox.handleWaiting();
    link.close(1001, 'a newer connection replaced this one');
    vi.advanceTimersByTime(2);
    expect([received.length, closed.length]).toEqual([200, 1]);
  });

  it('queues at most one megabyte, including the next frame', () => {
    socket.reads = false;
    const frame = 'x'.repeat(100_000);
    const accepted = Array.from({ length: 12 }, () => link.send(frame));
    expect(accepted.filter(Boolean)).toHaveLength(10);
    expect(socket.closedWith).toBe(1013);
    expect(link.open).toBe(false);
  });

  it('reports the error that closed the connection', () => {
    socket.emit('error', Object.assign(new Error('too large'), { code: 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH' }));
    socket.close(1009);
    inbox.handleWaiting();
    expect(received).toEqual(['overflow']);
    expect(closed).toEqual(['too large']);
  });

  it('does not count a broken connection as a rejected frame', () => {
    socket.emit('error', Object.assign(new Error('reset'), { code: 'ECONNRESET' }));
    socket.close(1006);
    inbox.handleWaiting();
    expect(received).toEqual([]);
    expect(closed).toEqual(['reset']);
  });
});
