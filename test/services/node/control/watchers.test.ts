/**
 * The event stream to consoles: batch sizes, watermarks only after all earlier events, and consoles that do not read.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { History } from '../../../../services/node/control/history.ts';
import { Watchers } from '../../../../services/node/control/watchers.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';
import { MessageCounter } from '../../../../shared/runtime/driver/counts.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { FakeSocket } from '../../../helpers/unit/fake-socket.ts';

let history: History;
let watchers: Watchers;
let counter: MessageCounter;
let maximumUs: number | null;
let mode: 'classic' | 'safe';
beforeEach(() => {
  vi.useFakeTimers();
  history = new History();
  counter = new MessageCounter(['bully.ok']);
  maximumUs = null;
  mode = 'safe';
  watchers = new Watchers({
    hello: () => ({ version: '1', bootId: 'b', name: 'kmc', role: 'member', incarnation: 7 }),
    history,
    recordedUpTo: () => 5 as TrueTime,
    host: () => ({ source: 'counter', estimatedUs: null, maximumUs }),
    mode: () => mode,
    counts: () => counter.byKind,
    pingMs: 500,
    handleCommand: (verb) =>
      verb === 'kill'
        ? { ok: true, afterwards: () => undefined }
        : { ok: ['step', 'partition', 'heal'].includes(verb) },
  });
  setInterval(() => watchers.tick(), 100);
});
afterEach(() => {
  watchers.close();
  vi.useRealTimers();
});

const record = (from: number, to: number, padding = ''): void => {
  for (let seq = from; seq <= to; seq++) history.record({ seq, padding } as unknown as HistoryEvent);
};
const receivedSeqs = (socket: FakeSocket): readonly number[] =>
  socket.frames.flatMap(({ events = [] }) => events.map(({ seq }) => seq));
function connect(since = 0): FakeSocket {
  const socket = new FakeSocket();
  watchers.add(socket.socket);
  socket.receive({ type: 'resume', since });
  return socket;
}

describe('a console', () => {
  it('receives nothing before it sends resume', () => {
    record(1, 3);
    const socket = new FakeSocket();
    watchers.add(socket.socket);
    vi.advanceTimersByTime(1_000);
    expect(socket.sent).toEqual([]);
  });

  it('receives a summary with the hello, only if it will miss events', () => {
    history.record({ seq: 1, node: 1, trueUs: 1, kind: 'heartbeat.suspected', peer: 5 });
    history.record({ seq: 2, node: 1, trueUs: 2, kind: 'clock.line' });
    record(3, 9);
    expect(connect().frames[0].summary).toBeUndefined();
    const late = new FakeSocket();
    watchers.add(late.socket);
    late.receive({ type: 'resume', since: 0, most: 50 });
    expect(late.frames[0].summary).toMatchObject([{ kind: 'heartbeat.suspected', seq: 0 }, { kind: 'clock.line' }]);
  });

  it('learns the link commands that the node has executed since the last heal', () => {
    const earlier = connect();
    for (const [verb, ...args] of [['partition', 'a/b'], ['heal'], ['partition', 'b/c'], ['lose'], ['step']])
      earlier.receive({ type: 'command', id: verb, verb, args });
    expect(connect().frames[0].linkCommands).toEqual([{ verb: 'partition', args: ['b/c'], agoUs: 0 }]);
  });

  it('receives a hello, the missed events, the new events, and then a watermark', () => {
    record(1, 3);
    const socket = connect(1);
    record(4, 5);
    vi.advanceTimersByTime(100);
    expect(socket.frames.map(({ type }) => type)).toEqual(['hello', 'events', 'events', 'upto']);
    expect(receivedSeqs(socket)).toEqual([2, 3, 4, 5]);
  });

  it.each([
    ['message.sent', 'berkeley.report'],
    ['message.sent', 'cristian.request'],
    ['message.received', 'berkeley.poll'],
    ['message.received', 'cristian.reply'],
    ['berkeley.sampled', undefined],
  ])('receives %s %s with the next tick, or with the next event that may not wait', (kind, message) => {
    const socket = connect();
    history.record({ seq: 1, node: 1, leader: 5, kind, message: { kind: message } });
    vi.advanceTimersByTime(99);
    expect(receivedSeqs(socket)).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(socket.frames.map(({ type }) => type)).toEqual(['hello', 'events', 'upto']);
    history.record({ seq: 2, kind, message: { kind: message } });
    history.record({ seq: 3, kind: 'berkeley.adjusted' });
    vi.advanceTimersByTime(1);
    expect(receivedSeqs(socket)).toEqual([1, 2, 3]);
  });

  it.each([
    ['mutex.exited', undefined],
    ['ledger.accepted', undefined],
    ['election.elected', undefined],
    ['clock.line', undefined],
    ['message.sent', 'berkeley.poll'],
    ['message.sent', 'cristian.reply'],
    ['message.sent', 'berkeley.adjust'],
    ['message.sent', 'central-lease.grant'],
    ['message.received', 'berkeley.adjust'],
    ['message.received', 'bully.ok'],
    ['message.dropped', 'berkeley.report'],
  ])('receives %s %s at once, because a kill must not lose it', (kind, message) => {
    const socket = connect();
    history.record({ seq: 1, node: 1, leader: 5, kind, message: { kind: message } });
    vi.advanceTimersByTime(1);
    expect(receivedSeqs(socket)).toEqual([1]);
  });

  it.each(['berkeley.poll', 'cristian.reply'])(
    'receives a sent %s with the next tick in classic mode, where no checker reads it',
    (kind) => {
      mode = 'classic';
      const socket = connect();
      history.record({ seq: 1, kind: 'message.sent', message: { kind } });
      vi.advanceTimersByTime(99);
      expect(receivedSeqs(socket)).toEqual([]);
      vi.advanceTimersByTime(1);
      expect(receivedSeqs(socket)).toEqual([1]);
    },
  );

  it('receives only the counts that have changed', () => {
    const socket = connect();
    vi.advanceTimersByTime(100);
    counter.recordAttempt('bully.election');
    vi.advanceTimersByTime(100);
    expect(socket.frames.slice(1).map(({ messages }) => Object.keys(messages))).toEqual([
      ['bully.ok'],
      ['bully.election'],
    ]);
  });

  it('receives a request and the reply to it in one frame', () => {
    const socket = connect();
    history.record({ seq: 1, kind: 'message.received', message: { kind: 'cristian.request' } });
    history.record({ seq: 2, kind: 'message.sent', message: { kind: 'cristian.reply' } });
    vi.advanceTimersByTime(1);
    expect(socket.frames.slice(1).map(({ events }) => events?.length)).toEqual([2]);
  });

  it('receives the message counts first and after each change', () => {
    const delivered = (socket: FakeSocket) =>
      socket.frames.slice(1).map(({ messages }) => messages?.['bully.ok'].delivered);
    const socket = connect();
    vi.advanceTimersByTime(200);
    counter.recordOutcome('bully.ok', 'delivered');
    vi.advanceTimersByTime(100);
    const late = connect();
    vi.advanceTimersByTime(100);
    expect([socket, late].map(delivered)).toEqual([[0, undefined, 1, undefined], [1]]);
  });

  it('receives the error of the host after each change', () => {
    const socket = connect();
    vi.advanceTimersByTime(200);
    maximumUs = 40;
    vi.advanceTimersByTime(200);
    expect(socket.frames.slice(1).map((frame) => frame.host?.maximumUs)).toEqual([null, undefined, 40, undefined]);
  });

  it('receives only the newest missed events if it sets a size limit, and all new events', () => {
    record(1, 400, 'x'.repeat(1_000));
    const socket = new FakeSocket();
    watchers.add(socket.socket);
    socket.receive({ type: 'resume', since: 0, most: 10_500 });
    expect(receivedSeqs(socket)).toEqual([391, 392, 393, 394, 395, 396, 397, 398, 399, 400]);
    record(401, 402);
    vi.advanceTimersByTime(100);
    expect(receivedSeqs(socket).slice(-2)).toEqual([401, 402]);
    socket.receive({ type: 'resume', since: 395, most: 10_500 });
    expect(receivedSeqs(socket).slice(-7)).toEqual([396, 397, 398, 399, 400, 401, 402]);
  });

  it('receives a backlog in frames of at most 64 KiB', () => {
    record(1, 400, 'x'.repeat(1_000));
    const socket = connect();
    expect(receivedSeqs(socket)).toHaveLength(400);
    expect(Math.max(...socket.sent.map(({ length }) => length))).toBeLessThan(64 * 1024);
  });

  it('that does not read gets one queue of data and no watermark, and is disconnected after three seconds', () => {
    record(1, 5_000, 'x'.repeat(1_000));
    const socket = new FakeSocket();
    socket.reads = false;
    watchers.add(socket.socket);
    socket.receive({ type: 'resume', since: 0 });
    vi.advanceTimersByTime(2_000);
    expect(socket.bufferedAmount).toBeLessThan(1.1 * 1024 * 1024);
    expect(socket.frames.some(({ type }) => type === 'upto')).toBe(false);
    expect(socket.closedWith).toBeUndefined();
    vi.advanceTimersByTime(2_000);
    expect(socket.closedWith).toBe(1013);
  });

  it('that does not read is disconnected within seconds, even if there is little data', () => {
    const socket = connect();
    vi.advanceTimersByTime(5_000);
    expect(socket.closedWith).toBeUndefined();
    vi.advanceTimersByTime(2_000);
    expect(socket.closedWith).toBe(1006);
  });

  it('that reads again in time catches up', () => {
    record(1, 3_000, 'x'.repeat(1_000));
    const socket = new FakeSocket();
    socket.reads = false;
    watchers.add(socket.socket);
    socket.receive({ type: 'resume', since: 0 });
    vi.advanceTimersByTime(2_000);
    socket.reads = true;
    socket.bufferedAmount = 0;
    vi.advanceTimersByTime(200);
    expect(receivedSeqs(socket)).toHaveLength(3_000);
    expect(socket.frames.at(-1)?.type).toBe('upto');
  });

  it('receives the result of its command', () => {
    const socket = connect();
    socket.receive({ type: 'command', id: 'a', verb: 'step', args: ['500ms', 3] });
    expect(socket.frames.at(-1)).toEqual({ type: 'result', id: 'a', ok: true });
  });

  it('receives the waiting events before the node kills itself', () => {
    const socket = connect();
    history.record({ seq: 1, kind: 'berkeley.sampled' });
    socket.receive({ type: 'command', id: 'a', verb: 'kill', args: [] });
    expect(socket.frames.map(({ type }) => type)).toEqual(['hello', 'events', 'result']);
  });

  it.each([
    [{ type: 'resume' }],
    [{ type: 'resume', since: -1 }],
    [{ type: 'command', id: 'a', verb: 'step' }],
    ['x'],
    [null],
  ])('is disconnected if it sends %o', (frame) => {
    const socket = new FakeSocket();
    watchers.add(socket.socket);
    socket.receive(frame);
    expect(socket.closedWith).toBe(1008);
  });

  it('receives the last events of a node that stops', () => {
    const socket = connect();
    record(1, 1);
    watchers.close();
    expect(receivedSeqs(socket)).toEqual([1]);
    expect(socket.closedWith).toBe(1001);
  });
});
