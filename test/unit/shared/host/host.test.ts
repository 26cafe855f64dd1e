/** A host over ports that are lists: what belongs to which instant, and what a world may do that is late. */
import { describe, expect, it } from 'vitest';
import { createOscillator, wander } from '../../../../shared/clocks/oscillator.ts';
import { initialSyncState, type SyncState } from '../../../../shared/clocks/sync-state.ts';
import { constantDelay } from '../../../../shared/faults/delay.ts';
import type { LinkRule } from '../../../../shared/faults/link-rules.ts';
import { Links } from '../../../../shared/faults/links.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import { MessageCounter } from '../../../../shared/host/counts.ts';
import { Host } from '../../../../shared/host/host.ts';
import type { Envelope } from '../../../../shared/host/ports.ts';
import { TaskQueue } from '../../../../shared/host/task-queue.ts';
import { VirtualClock } from '../../../../shared/host/virtual-clock.ts';
import type { Node } from '../../../../shared/node.ts';
import { errorAt } from '../../../../shared/oracle.ts';
import { type Effect, type Input, incarnation, nodeId, type Protocol, type Reading } from '../../../../shared/protocol.ts';
import { stream } from '../../../../shared/random.ts';
import { microseconds, milliseconds, ppm, type RawTime, type TrueTime } from '../../../../shared/time.ts';

const at = (us: number): TrueTime => us as TrueTime;
const beat = { kind: 'message', from: nodeId(2), message: { kind: 'ledger.accepted' } } as unknown as Input<Node>;

/** A node whose clock says what it is told to, and which answers each input with the next effects of a list. */
class Begun {
  readonly events: HistoryEvent[] = [];
  readonly heard: Reading[] = [];
  readonly transmitted: { readonly envelope: Envelope; readonly at: TrueTime }[] = [];
  readonly counts = new MessageCounter();
  readonly host: Host;
  readonly #agenda = new TaskQueue();
  sync: SyncState = initialSyncState;
  now = at(1_000_000);

  constructor(clock: VirtualClock, effects: (readonly Effect<Node>[])[] = [], rules: readonly LinkRule[] = []) {
    const state = () => ({ role: 'device', clock: { state: { sync: this.sync } } }) as unknown as Node['state'];
    const protocol: Protocol<Node> = {
      start: () => ({ state: state(), effects: effects.shift() ?? [] }),
      step: (_, __, now) => {
        this.heard.push(now);
        return { state: state(), effects: effects.shift() ?? [] };
      },
    };
    const member = { self: nodeId(1), incarnation: incarnation(1), members: [1, 2].map(nodeId) };
    const given = { member, name: 'kmc', role: 'device', protocol, clock, drift: ppm(0), chance: () => 0, found: undefined };
    this.host = new Host(
      { ...given, links: new Links(1, rules), counts: this.counts, numbers: { next: 1 }, vectors: true },
      {
        now: () => this.now,
        wakeAt: (instant, wake) => this.#agenda.at(instant, wake),
        transmit: (envelope, instant) => this.transmitted.push({ envelope, at: instant }),
        persist: () => undefined,
        publish: (event) => this.events.push(event),
      },
    );
  }

  /** True time goes on to `us`, and whatever is due by then is run then, however late. */
  moveTo(us: number): this {
    this.now = at(us);
    for (let next = this.#agenda.next; next !== undefined && next <= this.now; next = this.#agenda.next) this.#agenda.take()?.run();
    return this;
  }

  get lines() {
    return this.events.filter((e) => e.kind === 'clock.line');
  }
}

const right = (): VirtualClock => new VirtualClock(createOscillator(at(0), microseconds(0), ppm(0)));
const slewing: Effect<Node> = { kind: 'adjust-clock', adjustment: { how: 'slew', by: microseconds(1_000), rate: ppm(50_000) } };

describe('the line of a clock', () => {
  it('ends with a slew at its own instant, however late the host is woken', () => {
    const { lines, host } = new Begun(right(), [[slewing]]).moveTo(9_000_000);
    expect(lines.map(({ trueUs, slewing: is, errorUs }) => ({ trueUs, is, errorUs }))).toEqual([
      { trueUs: 1_000_000, is: true, errorUs: 0 },
      { trueUs: 1_020_000, is: false, errorUs: 1_000 },
    ]);
    expect(host.reading().clock).toBe(9_001_000);
  });

  it('is told before an input that arrives after its bend, though the host was not woken in between', () => {
    const begun = new Begun(right(), [[slewing]]);
    begun.now = at(5_000_000);
    begun.host.deliver(beat);
    expect(begun.events.map(({ kind, trueUs }) => `${kind} ${trueUs}`)).toEqual(['node.started 1000000', 'clock.line 1000000', 'clock.line 1020000']);
  });

  it('bends with a wandering oscillator, and each begins where the last one ends', () => {
    const { lines } = new Begun(new VirtualClock(createOscillator(at(0), microseconds(500), ppm(30), wander(ppm(5), stream(1, 'w'))))).moveTo(
      10_500_000,
    );
    expect(lines.map(({ trueUs }) => trueUs)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((s) => s * 1_000_000));
    for (const [n, line] of lines.entries()) {
      const before = lines[n - 1];
      if (before !== undefined) expect(Math.abs(errorAt(before, line.trueUs) - line.errorUs)).toBeLessThanOrEqual(2);
    }
    expect(new Set(lines.map(({ ratePpm }) => ratePpm)).size).toBe(lines.length);
  });

  it('is told when what the node says of its clock changes, and not otherwise', () => {
    const begun = new Begun(right());
    begun.host.deliver(beat);
    expect(begun.lines).toHaveLength(1);
    begun.sync = { ...initialSyncState, status: 'disrupted' };
    begun.host.deliver(beat);
    expect(begun.lines.map(({ status }) => status)).toEqual(['unknown', 'disrupted']);
  });
});

describe('an input', () => {
  it('that comes while the process stands still is on its way until it goes on', () => {
    const begun = new Begun(right());
    begun.host.pause();
    const message = { kind: 'ledger.accepted' } as Node['message'];
    const envelope = { from: nodeId(2), message, told: message, stamp: begun.events[0] as HistoryEvent };
    begun.moveTo(2_000_000).host.receive({ ...envelope, departed: 1_500_000 as RawTime, sent: at(1_500_000) });
    begun.moveTo(6_000_000).host.resume();
    expect(begun.events.at(-1)).toMatchObject({ kind: 'message.received', trueUs: 6_000_000, delayUs: 4_500_000 });
  });
  it('that arrived before the last one is taken at the instant of that one', () => {
    const begun = new Begun(right());
    begun.host.handleInput(() => undefined, at(3_000_000));
    const message = { kind: 'ledger.accepted' } as Node['message'];
    const envelope = { from: nodeId(2), message, told: message, stamp: begun.events[0] as HistoryEvent };
    begun.host.receive({ ...envelope, departed: 1_500_000 as RawTime, sent: at(1_500_000) }, at(2_000_000));
    expect(begun.heard.map(({ raw, mono }) => [raw, mono])).toEqual([[3_000_000, 3_000_000]]);
    expect(begun.events.at(-1)).toMatchObject({ kind: 'message.received', trueUs: 3_000_000, delayUs: 500_000 });
  });

  it('waits while the process stands still, and a timer that is cleared meanwhile does not fire', () => {
    const timer = 'mutex.want' as const;
    const begun = new Begun(right(), [[{ kind: 'set-timer', timer, after: milliseconds(10) }], [{ kind: 'clear-timer', timer }]]);
    begun.host.pause();
    begun.host.deliver(beat);
    begun.moveTo(2_000_000);
    expect(begun.heard).toEqual([]);
    begun.host.resume();
    expect(begun.heard.map(({ raw }) => raw)).toEqual([2_000_000]);
  });
});

describe('a message', () => {
  const message = { kind: 'ring.coordinator' } as unknown as Node['message'];
  const sending: Effect<Node> = { kind: 'send', to: nodeId(2), message };

  it('is handed to the world for the instant at which the link lets it go', () => {
    const begun = new Begun(right(), [[sending]], [{ does: 'delay', delay: constantDelay(milliseconds(7)) }]);
    expect(begun.transmitted).toEqual([{ envelope: expect.objectContaining({ from: 1, to: 2, sent: 1_000_000, repeated: false }), at: 1_007_000 }]);
  });

  it('that is cut is told of as such, and handed to nobody', () => {
    const begun = new Begun(right(), [[sending]], [{ does: 'cut' }]);
    expect(begun.transmitted).toEqual([]);
    expect(begun.events.map(({ kind }) => kind)).toEqual(['node.started', 'message.sent', 'message.dropped', 'clock.line']);
    expect(begun.counts.all()).toEqual({ 'ring.coordinator': { attempted: 1, delivered: 0, dropped: 1, unanswered: 0 } });
  });

  it('that nobody takes comes back, where it was to be passed on, but not to a process that has ended', () => {
    const begun = new Begun(right(), [[sending, sending]]);
    const [first, second] = begun.transmitted.map(({ envelope }) => envelope);
    begun.host.reportDelivery(first as Envelope, false);
    begun.host.end('crashed');
    begun.host.reportDelivery(second as Envelope, false);
    expect(begun.heard).toHaveLength(1);
    expect(begun.events.filter(({ kind }) => kind === 'message.unanswered')).toHaveLength(1);
    expect(begun.counts.all()).toEqual({ 'ring.coordinator': { attempted: 2, delivered: 0, dropped: 0, unanswered: 2 } });
  });
});
