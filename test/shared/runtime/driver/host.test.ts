/** A host with in-memory ports: the time that each event gets, also if the runtime wakes the host late. */
import { describe, expect, it } from 'vitest';
import { createOscillator, wander } from '../../../../shared/algorithms/clocks/oscillator.ts';
import { initialSyncState, type SyncState } from '../../../../shared/algorithms/clocks/sync-state.ts';
import {
  type Effect,
  type Input,
  incarnation,
  nodeId,
  type Protocol,
  type Reading,
} from '../../../../shared/core/protocol.ts';
import { stream } from '../../../../shared/core/random.ts';
import { microseconds, milliseconds, ppm, type RawTime, type TrueTime } from '../../../../shared/core/time.ts';
import { MessageCounter } from '../../../../shared/runtime/driver/counts.ts';
import { Host } from '../../../../shared/runtime/driver/host.ts';
import type { Envelope } from '../../../../shared/runtime/driver/ports.ts';
import { TaskQueue } from '../../../../shared/runtime/driver/task-queue.ts';
import { VirtualClock } from '../../../../shared/runtime/driver/virtual-clock.ts';
import { constantDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../../shared/runtime/faults/link-rules.ts';
import { Links } from '../../../../shared/runtime/faults/links.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import type { Node } from '../../../../shared/runtime/node/node.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';

const at = (us: number): TrueTime => us as TrueTime;
const beat = { kind: 'message', from: nodeId(2), message: { kind: 'ledger.accepted' } } as unknown as Input<Node>;

/** A node whose synchronisation state the test sets. It answers each input with the next effects from a list. */
class TestNode {
  readonly events: HistoryEvent[] = [];
  readonly readings: Reading[] = [];
  readonly transmitted: { readonly envelope: Envelope; readonly at: TrueTime }[] = [];
  readonly counts = new MessageCounter();
  readonly host: Host;
  readonly #tasks = new TaskQueue();
  sync: SyncState = initialSyncState;
  now = at(1_000_000);

  constructor(clock: VirtualClock, effects: (readonly Effect<Node>[])[] = [], rules: readonly LinkRule[] = []) {
    const state = () => ({ role: 'device', clock: { state: { sync: this.sync } } }) as unknown as Node['state'];
    const protocol: Protocol<Node> = {
      start: () => ({ state: state(), effects: effects.shift() ?? [] }),
      step: (_, __, now) => {
        this.readings.push(now);
        return { state: state(), effects: effects.shift() ?? [] };
      },
    };
    const member = { self: nodeId(1), incarnation: incarnation(1), members: [1, 2].map(nodeId) };
    const setup = {
      member,
      name: 'kmc',
      role: 'device',
      protocol,
      clock,
      drift: ppm(0),
      random: () => 0,
      stored: undefined,
    };
    this.host = new Host(
      { ...setup, links: new Links(1, rules), counts: this.counts, numbers: { next: 1 }, vectors: true },
      {
        now: () => this.now,
        wakeAt: (instant, wake) => this.#tasks.at(instant, wake),
        transmit: (envelope, instant) => this.transmitted.push({ envelope, at: instant }),
        persist: () => undefined,
        publish: (event) => this.events.push(event),
      },
    );
  }

  /** Advances true time to `us`, and then runs all tasks that are due, however late. */
  moveTo(us: number): this {
    this.now = at(us);
    for (let next = this.#tasks.next; next !== undefined && next <= this.now; next = this.#tasks.next)
      this.#tasks.take()?.run();
    return this;
  }

  get segments() {
    return this.events.filter((e) => e.kind === 'clock.line');
  }
}

const perfectClock = (): VirtualClock => new VirtualClock(createOscillator(at(0), microseconds(0), ppm(0)));
const slewing: Effect<Node> = {
  kind: 'adjust-clock',
  adjustment: { how: 'slew', by: microseconds(1_000), rate: ppm(50_000) },
};

describe('a clock segment', () => {
  it('ends exactly when a slew ends, however late the host is woken', () => {
    const { segments, host } = new TestNode(perfectClock(), [[slewing]]).moveTo(9_000_000);
    expect(segments.map(({ trueUs, slewing: is, errorUs }) => ({ trueUs, is, errorUs }))).toEqual([
      { trueUs: 1_000_000, is: true, errorUs: 0 },
      { trueUs: 1_020_000, is: false, errorUs: 1_000 },
    ]);
    expect(host.reading().clock).toBe(9_001_000);
  });

  it('is recorded before an input that arrives after its breakpoint, even if the host was not woken in between', () => {
    const node = new TestNode(perfectClock(), [[slewing]]);
    node.now = at(5_000_000);
    node.host.deliver(beat);
    expect(node.events.map(({ kind, trueUs }) => `${kind} ${trueUs}`)).toEqual([
      'node.started 1000000',
      'clock.line 1000000',
      'clock.line 1020000',
    ]);
  });

  it('begins at each breakpoint of a wandering oscillator, where the previous one ends', () => {
    const { segments } = new TestNode(
      new VirtualClock(createOscillator(at(0), microseconds(500), ppm(30), wander(ppm(5), stream(1, 'w')))),
    ).moveTo(10_500_000);
    expect(segments.map(({ trueUs }) => trueUs)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((s) => s * 1_000_000));
    for (const [n, line] of segments.entries()) {
      const before = segments[n - 1];
      if (before !== undefined) expect(Math.abs(errorAt(before, line.trueUs) - line.errorUs)).toBeLessThanOrEqual(2);
    }
    expect(new Set(segments.map(({ ratePpm }) => ratePpm)).size).toBe(segments.length);
  });

  it('is recorded only when the synchronisation state changes', () => {
    const node = new TestNode(perfectClock());
    node.host.deliver(beat);
    expect(node.segments).toHaveLength(1);
    node.sync = { ...initialSyncState, status: 'disrupted' };
    node.host.deliver(beat);
    expect(node.segments.map(({ status }) => status)).toEqual(['unknown', 'disrupted']);
  });
});

describe('an input', () => {
  it('that arrives while the process is paused is in transit until the process resumes', () => {
    const node = new TestNode(perfectClock());
    node.host.pause();
    const message = { kind: 'ledger.accepted' } as Node['message'];
    const envelope = { from: nodeId(2), message, recorded: message, stamp: node.events[0] as HistoryEvent };
    node.moveTo(2_000_000).host.receive({ ...envelope, departed: 1_500_000 as RawTime, sent: at(1_500_000) });
    node.moveTo(6_000_000).host.resume();
    expect(node.events.at(-1)).toMatchObject({ kind: 'message.received', trueUs: 6_000_000, delayUs: 4_500_000 });
  });
  it('that arrived before the previous one is handled at the time of the previous one', () => {
    const node = new TestNode(perfectClock());
    node.host.reading(at(3_000_000));
    const message = { kind: 'ledger.accepted' } as Node['message'];
    const envelope = { from: nodeId(2), message, recorded: message, stamp: node.events[0] as HistoryEvent };
    node.host.receive({ ...envelope, departed: 1_500_000 as RawTime, sent: at(1_500_000) }, at(2_000_000));
    expect(node.readings.map(({ raw, mono }) => [raw, mono])).toEqual([[3_000_000, 3_000_000]]);
    expect(node.events.at(-1)).toMatchObject({ kind: 'message.received', trueUs: 3_000_000, delayUs: 500_000 });
  });

  it('waits while the process is paused, and a timer that is cleared meanwhile does not fire', () => {
    const timer = 'mutex.want' as const;
    const node = new TestNode(perfectClock(), [
      [{ kind: 'set-timer', timer, after: milliseconds(10) }],
      [{ kind: 'clear-timer', timer }],
    ]);
    node.host.pause();
    node.host.deliver(beat);
    node.moveTo(2_000_000);
    expect(node.readings).toEqual([]);
    node.host.resume();
    expect(node.readings.map(({ raw }) => raw)).toEqual([2_000_000]);
  });
});

describe('a message', () => {
  const message = { kind: 'ring.coordinator' } as unknown as Node['message'];
  const sending: Effect<Node> = { kind: 'send', to: nodeId(2), message };

  it('is passed to the runtime with the time at which the link releases it', () => {
    const node = new TestNode(perfectClock(), [[sending]], [{ does: 'delay', delay: constantDelay(milliseconds(7)) }]);
    expect(node.transmitted).toEqual([
      { envelope: expect.objectContaining({ from: 1, to: 2, sent: 1_000_000, repeated: false }), at: 1_007_000 },
    ]);
  });

  it('on a cut link is recorded as dropped, and is not transmitted', () => {
    const node = new TestNode(perfectClock(), [[sending]], [{ does: 'cut' }]);
    expect(node.transmitted).toEqual([]);
    expect(node.events.map(({ kind }) => kind)).toEqual([
      'node.started',
      'message.sent',
      'message.dropped',
      'clock.line',
    ]);
    expect(node.counts.all()).toEqual({
      'ring.coordinator': { attempted: 1, delivered: 0, dropped: 1, unanswered: 0 },
    });
  });

  it('that could not be delivered is returned to the protocol for forwarding, unless the process has ended', () => {
    const node = new TestNode(perfectClock(), [[sending, sending]]);
    const [first, second] = node.transmitted.map(({ envelope }) => envelope);
    node.host.reportDelivery(first as Envelope, false);
    node.host.end('crashed');
    node.host.reportDelivery(second as Envelope, false);
    expect(node.readings).toHaveLength(1);
    expect(node.events.filter(({ kind }) => kind === 'message.unanswered')).toHaveLength(1);
    expect(node.counts.all()).toEqual({
      'ring.coordinator': { attempted: 2, delivered: 0, dropped: 0, unanswered: 2 },
    });
  });
});
