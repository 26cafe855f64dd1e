/** The frames that wait for a link: their order, their limits, and the attempts to connect. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { maxWaitingFrames, Outbox, type WithoutLink } from '../../../../services/node/mesh/outbox.ts';

const attemptTimeoutMs = 3_000;
let outbox: Outbox;
let link: { open: boolean; isReady: boolean; send(text: string): boolean };
let written: string[];
let undelivered: string[];
/** The function that ends each attempt to connect. */
let attempts: ReturnType<Outbox['beginAttempt']>[];

beforeEach(() => {
  vi.useFakeTimers();
  [written, undelivered, attempts] = [[], [], []];
  link = { open: false, isReady: false, send: (text) => written.push(text) > 0 };
  outbox = new Outbox({ link: () => link, connect: () => attempts.push(outbox.beginAttempt()), attemptTimeoutMs });
});
afterEach(() => {
  outbox.close();
  vi.useRealTimers();
});

const send = (text: string, withoutLink: WithoutLink = 'connect'): void =>
  outbox.send({ withoutLink, encode: () => text, onOutcome: (isWritten) => isWritten || undelivered.push(text) });

function openLink(): void {
  Object.assign(link, { open: true, isReady: true });
  outbox.handleReady(link);
}

it('wakes the peer before it encodes a time-critical frame, and for no other', () => {
  link.wakePeer = () => written.push('wake');
  openLink();
  send('a');
  outbox.send({ withoutLink: 'drop', isTimeCritical: true, encode: () => `encoded after ${written.at(-1)}` });
  expect(written).toEqual(['a', 'wake', 'encoded after wake']);
});

describe('without a link', () => {
  it('messages wait, cause one attempt, and leave once and in order', () => {
    send('a');
    send('b');
    vi.advanceTimersByTime(1_000);
    expect(attempts).toHaveLength(1);
    openLink();
    send('c');
    attempts[0]?.(true);
    vi.advanceTimersByTime(60_000);
    expect({ written, undelivered }).toEqual({ written: ['a', 'b', 'c'], undelivered: [] });
    expect(attempts).toHaveLength(1);
  });

  it('a failed attempt gives up only the messages from before its start', () => {
    send('before');
    vi.advanceTimersByTime(1);
    send('during');
    attempts[0]?.(true);
    expect(undelivered).toEqual(['before']);
    vi.advanceTimersByTime(100);
    expect(attempts).toHaveLength(2);
    openLink();
    expect(written).toEqual(['during']);
  });

  it('an attempt that shows nothing is repeated, but not in a busy loop', () => {
    send('a');
    vi.advanceTimersByTime(1);
    attempts[0]?.(false);
    vi.advanceTimersByTime(5);
    expect(attempts).toHaveLength(1);
    vi.advanceTimersByTime(100);
    expect(attempts).toHaveLength(2);
    expect(undelivered).toEqual([]);
  });

  it('an attempt that times out is repeated', () => {
    send('a');
    vi.advanceTimersByTime(attemptTimeoutMs + 1);
    attempts[0]?.(true);
    vi.advanceTimersByTime(1);
    expect(attempts).toHaveLength(2);
    expect(undelivered).toEqual([]);
  });

  it.each([
    ['the first link', 30_000, false],
    ['a later link', 6_000, true],
  ])('each message waits for %s for at most %i ms', (_, maxWaitMs, wasOpen) => {
    if (wasOpen) openLink();
    Object.assign(link, { open: false, isReady: false });
    send('a');
    vi.advanceTimersByTime(maxWaitMs - 1);
    send('b');
    expect(undelivered).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(undelivered).toEqual(['a']);
  });

  it('a message to a peer that is presumed down waits only briefly, unless the peer shows that it runs', () => {
    outbox.handleClosed(true);
    send('a');
    vi.advanceTimersByTime(200);
    expect(undelivered).toEqual(['a']);
    send('b');
    outbox.handleSignOfLife();
    vi.advanceTimersByTime(attemptTimeoutMs);
    openLink();
    expect(written).toEqual(['b']);
  });

  it('a limited number of messages wait', () => {
    for (let i = 0; i <= maxWaitingFrames; i++) send(String(i));
    expect(undelivered).toEqual([String(maxWaitingFrames)]);
    openLink();
    expect(written).toHaveLength(maxWaitingFrames);
  });

  it('heartbeats and clock messages cause no attempt, and only the latest heartbeat waits', () => {
    send('beat 1', 'keep-latest');
    send('poll', 'drop');
    send('beat 2', 'keep-latest');
    vi.advanceTimersByTime(1_000);
    openLink();
    expect({ attempts, written }).toEqual({ attempts: [], written: ['beat 2'] });
  });

  it('a heartbeat stays ahead of the message that follows it', () => {
    send('beat 1', 'keep-latest');
    send('a');
    send('beat 2', 'keep-latest');
    openLink();
    expect(written).toEqual(['beat 1', 'a', 'beat 2']);
  });

  it('a frame that is withdrawn is not written, and has no outcome', () => {
    const onOutcome = vi.fn();
    outbox.send({ withoutLink: 'connect', encode: () => undefined, onOutcome });
    openLink();
    expect(written).toEqual([]);
    expect(onOutcome).not.toHaveBeenCalled();
  });
});

describe('on a link that awaits its confirmation', () => {
  beforeEach(() => {
    link.open = true;
    send('poll', 'drop');
    send('a');
    vi.advanceTimersByTime(100);
  });

  it('every frame waits', () => {
    expect({ attempts, written }).toEqual({ attempts: [], written: [] });
    openLink();
    expect(written).toEqual(['poll', 'a']);
  });

  it('only the messages go on waiting if the link closes', () => {
    link.open = false;
    outbox.handleClosed(false);
    vi.advanceTimersByTime(100);
    expect(attempts).toHaveLength(1);
    openLink();
    expect({ written, undelivered }).toEqual({ written: ['a'], undelivered: ['poll'] });
  });
});
