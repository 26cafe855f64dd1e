/** Marzullo's selection of the smallest interval that most sources share, with the examples from the literature. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { selectInterval } from '../../../../../shared/algorithms/clocks/marzullo/selection.ts';
import { nodeId } from '../../../../../shared/core/protocol.ts';
import { microseconds } from '../../../../../shared/core/time.ts';

const select = (servers: number, ...intervals: readonly (readonly [number, number])[]) =>
  selectInterval(
    intervals.map(([low, high], i) => ({ of: nodeId(i + 1), low: microseconds(low), high: microseconds(high) })),
    servers,
  );

describe('the selection', () => {
  it('of [8,12] [11,13] [10,12] is [11,12], on which all three agree', () => {
    expect(select(3, [8, 12], [11, 13], [10, 12])).toMatchObject({
      low: 11,
      high: 12,
      truechimers: [1, 2, 3],
      falsetickers: [],
    });
  });

  it('of [8,12] [11,13] [14,15] is [11,12], on which two of three agree', () => {
    expect(select(3, [8, 12], [11, 13], [14, 15])).toMatchObject({
      low: 11,
      high: 12,
      truechimers: [1, 2],
      falsetickers: [3],
    });
  });

  it('of two intervals that touch is their common point', () =>
    expect(select(2, [8, 10], [10, 12])).toMatchObject({ low: 10, high: 10 }));

  it('does not depend on the order of the servers', () =>
    expect(select(3, [14, 15], [11, 13], [8, 12])).toMatchObject({ low: 11, high: 12, falsetickers: [1] }));

  it('finds one falseticker among five servers, and two whether or not they agree', () => {
    const honest = [
      [0, 10],
      [2, 12],
      [4, 14],
    ] as const;
    expect(select(5, ...honest, [3, 9], [900, 910])).toMatchObject({ low: 4, high: 9, falsetickers: [5] });
    expect(select(5, ...honest, [500, 510], [900, 910])).toMatchObject({ low: 4, high: 10, falsetickers: [4, 5] });
    expect(select(5, ...honest, [900, 910], [900, 910])).toMatchObject({ low: 4, high: 10, falsetickers: [4, 5] });
  });

  it('guarantees no narrower range than the correct servers do, however well a faulty clock fits', () => {
    // The true value is 9. One of three servers, or two of five, may report any interval.
    expect(select(3, [0, 10], [4, 14], [5, 6])).toMatchObject({ low: 5, high: 6, guaranteed: { low: 4, high: 10 } });
    expect(select(5, [0, 10], [2, 12], [4, 14], [5, 6], [5, 6])).toMatchObject({
      low: 5,
      high: 6,
      guaranteed: { low: 4, high: 10 },
    });
    // If one server did not reply, either of the other two may be the faulty one.
    expect(select(3, [0, 10], [5, 6])).toMatchObject({ low: 5, high: 6, guaranteed: { low: 0, high: 10 } });
  });

  it('guarantees a range that contains the true value, whatever a minority reports', async () => {
    const honest = fc.tuple(fc.nat(100), fc.nat(100)).map(([below, above]) => [-below, above] as const);
    const any = fc
      .tuple(fc.integer({ min: -120, max: 120 }), fc.nat(100))
      .map(([low, width]) => [low, low + width] as const);
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 7 }),
        fc.array(honest, { minLength: 7, maxLength: 7 }),
        fc.array(any, { maxLength: 3 }),
        (n, correct, faulty) => {
          const liars = faulty.slice(0, Math.floor((n - 1) / 2));
          const selection = select(n, ...correct.slice(0, n - liars.length), ...liars);
          if (selection.kind === 'refused') expect.fail('most servers are correct');
          expect(selection.guaranteed.low <= 0 && 0 <= selection.guaranteed.high).toBe(true);
        },
      ),
    );
  });

  it('is refused if three of five servers lie differently, so that only two agree', () => {
    const refused = select(5, [0, 10], [2, 12], [300, 310], [600, 610], [900, 910]);
    expect(refused).toMatchObject({ kind: 'refused', reason: expect.stringContaining('2 of 5') });
  });

  it('is won by three of five servers that agree on a lie', () => {
    expect(select(5, [0, 10], [2, 12], [900, 910], [901, 911], [902, 912])).toMatchObject({
      low: 902,
      high: 910,
      falsetickers: [1, 2],
    });
  });

  it('counts servers that did not reply: two of five are not a majority', () => {
    expect(select(5, [0, 10], [2, 12])).toMatchObject({ kind: 'refused' });
    expect(select(3, [0, 10], [2, 12])).toMatchObject({ low: 2, high: 10 });
    expect(select(3)).toMatchObject({ kind: 'refused' });
  });
});
