/**
 * Compares logical clocks with the happened-before relation. The relation is computed independently of any clock, from
 * process order and message deliveries. Then all pairs of more than ten thousand events are compared (without a
 * budget, every tenth event is compared with all others).
 */
import { describe, expect, it } from 'vitest';
import { compare } from '../../../../shared/algorithms/logical-clocks/hybrid.ts';
import * as vector from '../../../../shared/algorithms/logical-clocks/vector.ts';
import type { NodeId } from '../../../../shared/core/protocol.ts';
import { stream } from '../../../../shared/core/random.ts';
import { elapsed, microseconds, milliseconds, ppm, seconds, type TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { type ClockSegment, errorAt } from '../../../../shared/runtime/oracle.ts';
import { ClockCluster, lan } from '../../../helpers/sim/clock-cluster.ts';
import { amount } from '../../../helpers/swarm/swarm.ts';

/**
 * Five clocks with offsets of up to half a second. Messages are lost and delayed, and the history records every
 * message.
 */
const cluster = new ClockCluster({
  seed: 25,
  rule: 'berkeley',
  members: [-500, -130, 40, 310, 0].map((offset, i) => ({ offset: milliseconds(offset), drift: ppm(40 * i - 80) })),
  // Between two corrections, the clocks sometimes drift apart by more than a message delay.
  berkeley: { period: milliseconds(500), discipline: 'offset' },
  rules: [
    { does: 'lose', probability: 0.05 },
    { does: 'delay', delay: lan },
  ],
}).run(seconds(60));

/** A start event precedes all timestamped events. */
const events = cluster.history.filter(({ kind }) => kind !== 'node.started');
const past = pastsOf(events);

/** For each event, a bit set of the events that happened before it. */
function pastsOf(all: readonly HistoryEvent[]): readonly Uint32Array[] {
  const last = new Map<NodeId, number>();
  /** The index of each send event, by message object and receiver. */
  const sendings = new Map<object, Map<NodeId, number>>();
  const rows: Uint32Array[] = [];
  for (const [i, event] of all.entries()) {
    const row = new Uint32Array(Math.ceil(all.length / 32));
    const follow = (cause: number | undefined): void => {
      if (cause === undefined) return;
      for (const [word, bits] of (rows[cause] as Uint32Array).entries()) row[word] = (row[word] as number) | bits;
      row[cause >> 5] = (row[cause >> 5] as number) | (1 << (cause & 31));
    };
    follow(last.get(event.node));
    last.set(event.node, i);
    if (event.kind === 'message.sent') {
      const to = sendings.get(event.message) ?? new Map<NodeId, number>();
      if (to.has(event.to)) throw new Error('one frame was sent twice to the same node');
      sendings.set(event.message, to.set(event.to, i));
    }
    if (event.kind === 'message.received') {
      const sending = sendings.get(event.message)?.get(event.node);
      if (sending === undefined) throw new Error('a frame was received that was never sent');
      follow(sending);
    }
    rows.push(row);
  }
  return rows;
}

const every = amount(10, 1);

/**
 * Counts the pairs that are ordered by happened-before, and the pairs, ordered or not, for which `wrong` returns true.
 */
function count(wrong: (i: number, j: number, happenedBefore: boolean) => boolean): {
  readonly before: number;
  readonly wrong: number;
} {
  const found = { before: 0, wrong: 0 };
  for (const [j, row] of past.entries()) {
    if (j % every !== 0) continue;
    for (let i = 0; i < events.length; i += 1) {
      const before = (((row[i >> 5] as number) >>> (i & 31)) & 1) === 1;
      if (before) found.before += 1;
      if (wrong(i, j, before)) found.wrong += 1;
    }
  }
  return found;
}

describe('in a run of ten thousand events', () => {
  it('every tick of a vector clock is recorded', () => {
    expect(events.length).toBeGreaterThanOrEqual(10_000);
    for (const id of cluster.ids) {
      const own = events.filter(({ node }) => node === id);
      expect(own.map((event) => event.vector[id])).toEqual(own.map((_, i) => i + 1));
    }
  });

  it('vector order is the same as happened-before, for all pairs', () => {
    // Typed arrays, because a hundred million comparisons of records would take minutes.
    const flat = events.map((event) => Int32Array.from(cluster.ids, (id) => event.vector[id] ?? 0));
    const width = cluster.ids.length;
    const isBefore = (i: number, j: number): boolean => {
      const [a, b] = [flat[i] as Int32Array, flat[j] as Int32Array];
      let less = false;
      for (let k = 0; k < width; k += 1) {
        if ((a[k] as number) > (b[k] as number)) return false;
        if ((a[k] as number) < (b[k] as number)) less = true;
      }
      return less;
    };
    const found = count((i, j, before) => isBefore(i, j) !== before);
    expect(found.wrong).toBe(0);
    expect(found.before).toBeGreaterThan(10_000_000 / every);
  });

  it("the library's vector comparison agrees, for a hundred thousand pairs drawn at random", () => {
    const random = stream(25, 'pairs');
    const randomIndex = () => Math.floor(random() * events.length);
    const pairs = Array.from({ length: 100_000 }, () => [randomIndex(), randomIndex()] as const);
    const wrong = pairs.filter(([i, j]) => {
      const before = (((past[j]?.[i >> 5] ?? 0) >>> (i & 31)) & 1) === 1;
      return vector.happenedBefore(events[i]?.vector ?? {}, events[j]?.vector ?? {}) !== before;
    });
    expect(wrong).toEqual([]);
  });

  it('an event that happened before another has a smaller Lamport time and an earlier hybrid time', () => {
    const lamport = events.map((event) => event.lamport);
    expect(count((i, j, before) => before && (lamport[i] as number) >= (lamport[j] as number)).wrong).toBe(0);
    const order = [...events.keys()].sort((i, j) =>
      compare((events[i] as HistoryEvent).hybrid, (events[j] as HistoryEvent).hybrid),
    );
    const rank = new Int32Array(events.length);
    for (const [at, i] of order.entries()) {
      const previous = order[at - 1];
      const same =
        previous !== undefined &&
        compare((events[previous] as HistoryEvent).hybrid, (events[i] as HistoryEvent).hybrid) === 0;
      rank[i] = same ? (rank[previous] as number) : at;
    }
    expect(count((i, j, before) => before && (rank[i] as number) >= (rank[j] as number)).wrong).toBe(0);
  });
});

describe('a hybrid time', () => {
  /**
   * For each event: the lead of its hybrid time over its own clock, the lead of the clock that is furthest ahead, and
   * the spread of all clocks.
   */
  const leads = (() => {
    const segments = new Map<NodeId, ClockSegment>();
    return events.flatMap((event) => {
      if (event.kind === 'clock.line') segments.set(event.node, event);
      if (segments.size < cluster.ids.length) return [];
      const errors = [...segments.values()].map((segment) => errorAt(segment, event.trueUs));
      const own = elapsed(event.trueUs, event.clockUs as number as TrueTime);
      const [min, max] = [Math.min(...errors), Math.max(...errors)];
      return [{ at: event.trueUs, lead: elapsed(event.clockUs, event.hybrid.l), ahead: max - own, spread: max - min }];
    });
  })();
  const lastStep = Math.max(
    ...cluster.events('berkeley.adjusted').map(({ how, trueUs }) => (how === 'step' ? trueUs : 0)),
  );

  it('is never behind the clock, and ahead of it by at most the largest offset between two clocks in the run', () => {
    expect(leads.length).toBeGreaterThan(10_000);
    const largest = Math.max(...leads.map(({ spread }) => spread));
    expect(largest).toBeGreaterThan(milliseconds(800));
    expect(leads.filter(({ lead }) => lead < 0 || lead > largest)).toEqual([]);
  });

  it('is no further ahead than another clock is at that very instant, once clocks are not set back any more', () => {
    // A first correction may step a clock back. Its lead ends once the clock has reached its earlier reading again.
    const settled = leads.filter(({ at }) => at > lastStep + milliseconds(500));
    expect(settled.length).toBeGreaterThan(9_000);
    // Clock segments and clock readings are each rounded to a microsecond.
    expect(settled.filter(({ lead, ahead }) => lead > ahead + microseconds(2))).toEqual([]);
    expect(settled.some(({ lead }) => lead > 0)).toBe(true);
  });

  it('has a smaller lead as the clocks converge', () => {
    const max = (from: number, to: number): number =>
      Math.max(...leads.filter(({ at }) => at >= seconds(from) && at < seconds(to)).map(({ lead }) => lead));
    expect(max(0, 1)).toBeGreaterThan(milliseconds(500));
    expect(max(40, 60)).toBeLessThan(milliseconds(20));
  });
});
