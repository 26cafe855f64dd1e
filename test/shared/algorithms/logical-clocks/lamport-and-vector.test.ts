import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as lamport from '../../../../shared/algorithms/logical-clocks/lamport.ts';
import * as vector from '../../../../shared/algorithms/logical-clocks/vector.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';

describe("Lamport's clock", () => {
  it('counts the events of its process', () => expect(lamport.tick(lamport.tick(0))).toBe(2));
  it('takes the larger of both times on receipt, and adds one', () => {
    expect([lamport.receive(3, 7), lamport.receive(7, 3), lamport.receive(5, 5)]).toEqual([8, 8, 6]);
  });
});

describe('a vector clock', () => {
  const [a, b, c] = [nodeId(1), nodeId(10), nodeId(7)];
  it('counts the events of its own process only', () =>
    expect(vector.tick({ [a]: 1, [b]: 5 }, a)).toEqual({ [a]: 2, [b]: 5 }));
  it('takes the larger of each entry on receipt, and counts the receipt', () => {
    expect(vector.receive({ [a]: 4, [b]: 1 }, { [a]: 2, [b]: 3, [c]: 1 }, a)).toEqual({ [a]: 5, [b]: 3, [c]: 1 });
  });
  it('treats a missing entry as zero', () => {
    expect(vector.happenedBefore({}, { [a]: 1 })).toBe(true);
    expect(vector.happenedBefore({ [a]: 0 }, {})).toBe(false);
    expect(vector.happenedBefore({ [a]: 1 }, { [b]: 1 })).toBe(false);
  });
});

/** An event of a run. In each turn, a process has a local event, sends a message, or receives one that was sent. */
interface RunEvent {
  readonly process: number;
  readonly lamport: number;
  readonly vector: vector.VectorTime;
  /** The direct causes of this event: the previous event of the process, and the send of a received message. */
  readonly after: readonly number[];
}

const turn = fc.record({
  process: fc.integer({ min: 1, max: 4 }),
  does: fc.constantFrom('nothing', 'sends', 'receives'),
  which: fc.nat(50),
});

function run(turns: readonly { process: number; does: string; which: number }[]): readonly RunEvent[] {
  const events: RunEvent[] = [];
  const sent: number[] = [];
  for (const { process, does, which } of turns) {
    const last = events.findLastIndex((e) => e.process === process);
    const own = events[last] ?? { lamport: 0, vector: {} };
    const cause = does === 'receives' && sent.length > 0 ? sent[which % sent.length] : undefined;
    const message = cause === undefined ? undefined : events[cause];
    const self = nodeId(process);
    const stamp = message
      ? {
          lamport: lamport.receive(own.lamport, message.lamport),
          vector: vector.receive(own.vector, message.vector, self),
        }
      : { lamport: lamport.tick(own.lamport), vector: vector.tick(own.vector, self) };
    if (does === 'sends') sent.push(events.length);
    events.push({ process, ...stamp, after: [last, cause ?? -1].filter((i) => i >= 0) });
  }
  return events;
}

/** The causal past of each event: the transitive closure of its direct causes. */
function pasts(events: readonly RunEvent[]): readonly ReadonlySet<number>[] {
  const all: Set<number>[] = [];
  for (const { after } of events) all.push(new Set(after.flatMap((i) => [i, ...(all[i] ?? [])])));
  return all;
}

describe('on every run', () => {
  it('vector order equals happened-before, which implies a smaller Lamport time', async () => {
    await fc.assert(
      fc.property(fc.array(turn, { maxLength: 40 }), (turns) => {
        const events = run(turns);
        const past = pasts(events);
        for (const [i, a] of events.entries())
          for (const [j, b] of events.entries()) {
            const happenedBefore = past[j]?.has(i) ?? false;
            expect(vector.happenedBefore(a.vector, b.vector)).toBe(happenedBefore);
            if (happenedBefore) expect(a.lamport).toBeLessThan(b.lamport);
          }
      }),
      { numRuns: 60 },
    );
  });
});
