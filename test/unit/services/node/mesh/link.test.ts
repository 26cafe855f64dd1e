/** One link: what it answers, when it gives up, and that it queues no more than it may. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { trueNow } from '../../../../../services/common/clock.ts';
import { Link } from '../../../../../services/node/mesh/link.ts';
import { Inbox, TokenBucket } from '../../../../../services/node/mesh/rate-limit.ts';
import { FakeSocket } from '../socket.ts';

let socket: FakeSocket;
let link: Link;
let heard: string[];
let closed: string[];
beforeEach(() => {
  vi.useFakeTimers();
  socket = new FakeSocket();
  heard = [];
  closed = [];
  link = new Link(
    socket.socket,
    { peer: 2, incarnation: 1, version: 1, isNewer: false },
    { inbox: new Inbox(), rateLimit: new TokenBucket(trueNow()), pingMs: 500 },
    {
      onFrame: (frame) => heard.push(frame.type),
      onIgnoredFields: (fields) => heard.push(`${fields} left out`),
      onRejected: (reason) => heard.push(reason),
      onClosed: (why) => closed.push(why),
    },
  );
});
afterEach(() => {
  socket.terminate();
  vi.useRealTimers();
});

describe('a link', () => {
  it('pings who says nothing, and nobody else', () => {
    vi.advanceTimersByTime(500);
    expect(socket.pings).toBe(0);
    vi.advanceTimersByTime(500);
    expect(socket.pings).toBe(1);
    for (let i = 0; i < 5; i++) {
      socket.says({ type: 'tomorrow' });
      vi.advanceTimersByTime(500);
    }
    expect(socket.pings).toBe(1);
  });

  it('gives up after three turns without a word, and says so once', () => {
    vi.advanceTimersByTime(1_500);
    expect(closed).toEqual([]);
    vi.advanceTimersByTime(500);
    expect(closed).toEqual(['it said nothing, and answered none of 2 pings']);
    vi.advanceTimersByTime(5_000);
    expect(closed).toHaveLength(1);
  });

  it('goes on as long as anything at all is said', () => {
    for (let i = 0; i < 20; i++) {
      vi.advanceTimersByTime(1_000);
      if (i % 2 === 0) socket.emit('pong');
      else socket.says({ type: 'tomorrow' });
    }
    expect(closed).toEqual([]);
    expect(link.open).toBe(true);
  });

  it('counts pings as what is said', () => {
    for (let i = 0; i < 1_100; i++) socket.emit('ping');
    expect(heard).toEqual(['rate']);
    expect(socket.closedWith).toBe(1008);
  });

  it('queues a megabyte, the next frame included, and no more', () => {
    socket.reads = false;
    const frame = 'x'.repeat(100_000);
    const taken = Array.from({ length: 12 }, () => link.send(frame));
    expect(taken.filter(Boolean)).toHaveLength(10);
    expect(socket.closedWith).toBe(1013);
    expect(link.open).toBe(false);
  });

  it('says which error of the connection it was', () => {
    socket.emit('error', Object.assign(new Error('too large'), { code: 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH' }));
    socket.close(1009);
    expect(heard).toEqual(['overflow']);
    expect(closed).toEqual(['too large']);
  });

  it('does not count a connection that broke as a frame', () => {
    socket.emit('error', Object.assign(new Error('reset'), { code: 'ECONNRESET' }));
    socket.close(1006);
    expect(heard).toEqual([]);
    expect(closed).toEqual(['reset']);
  });
});
