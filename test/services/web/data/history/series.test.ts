/** Tests that the web UI's packed history returns exactly the data that was stored. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { packed } from '../../../../../services/web/data/history/packed.ts';
import { Series } from '../../../../../services/web/data/history/series.ts';
import { SnapshotHistory } from '../../../../../services/web/data/history/snapshots.ts';
import type { StateView } from '../../../../../shared/monitor/frames/live-frames.ts';

const awkward = [
  0,
  -0,
  1,
  -1,
  127,
  128,
  2 ** 48 - 1,
  1 - 2 ** 48,
  2 ** 53,
  0.5,
  Number.NaN,
  null,
  undefined,
  '',
  '1',
  '0.010 of 1234567890123045678',
];

it('unpacks any value after any other', () => {
  const values = [...awkward, [], [1, [2]], {}, { length: 3 }, JSON.parse('{"__proto__":{"a":1},"constructor":2}')];
  for (const before of values)
    for (const value of values) expect(packed([before, value, before])()).toEqual([before, value, before]);
});

it('unpacks records that resemble each other', async () => {
  const record = fc.anything({
    depthSize: 'xlarge',
    key: fc.constantFrom('a', 'b', '0'),
    values: [fc.constantFrom(...awkward), fc.maxSafeInteger(), fc.string()],
  });
  await fc.assert(fc.property(fc.array(record), (records) => void expect(packed(records)()).toEqual(records)));
});

it('behaves like a sorted list under any sequence of insertions and removals', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('insert', 'insert', 'insert', 'remove', 'forget'), fc.nat(20)), {
    minLength: 40,
  });
  await fc.assert(
    fc.property(steps, (all) => {
      let list: { readonly atUs: number; readonly id: number }[] = [];
      const series = new Series<(typeof list)[number]>(({ atUs }) => atUs, 2);
      for (const [id, [operation, n]] of all.entries()) {
        if (operation === 'insert') {
          list = [...list, { atUs: n, id }].sort((a, b) => a.atUs - b.atUs);
          expect(list[series.insert({ atUs: n, id })]?.id).toBe(id);
        } else if (operation === 'forget') {
          const gone = series.prune(n).flatMap(({ items }) => items());
          expect(gone).toEqual(list.splice(0, gone.length).filter(({ atUs }) => atUs < n));
        } else if (list.splice(n, 1).length > 0) series.remove(n);
        expect(series.between(n - 5, n)).toEqual(list.filter(({ atUs }) => atUs > n - 5 && atUs <= n));
      }
      expect([series.firstUs, series.slice(-1, 1_000)]).toEqual([list[0]?.atUs, list]);
    }),
  );
});

it('keeps the requested number of items, plus less than one block', () => {
  const series = new Series<number>((atUs) => atUs, 10);
  for (let atUs = 1; atUs <= 105; atUs += 1) series.insert(atUs);
  series.prune(0, 50);
  expect([series.length, series.firstUs]).toEqual([55, 51]);
});

it('keeps every snapshot for two minutes, and one a second for ten', () => {
  const snapshots = new SnapshotHistory();
  for (let tenth = 0; tenth <= 9_000; tenth += 1)
    snapshots.push({ atUs: tenth * 1e5, state: { spreadUs: tenth } as StateView });
  expect([899.95, 780.55, 700.55, 300.55].map((s) => snapshots.at(s * 1e6)?.state.spreadUs)).toEqual([
    8_999, 7_805, 7_000, 3_000,
  ]);
  expect(snapshots.sinceUs).toBeGreaterThan(270e6);
  expect(snapshots.at(snapshots.sinceUs - 1)).toBeUndefined();
});

it('has no snapshot for the time in which the page was away', () => {
  const snapshots = new SnapshotHistory();
  for (const atUs of [10e6, 11e6, 30e6]) {
    snapshots.noteGapBefore(atUs);
    snapshots.push({ atUs, state: {} as StateView });
  }
  expect([9, 10.5, 11, 11.1, 29, 31].map((s) => snapshots.at(s * 1e6)?.atUs)).toEqual([
    undefined,
    10e6,
    11e6,
    undefined,
    undefined,
    30e6,
  ]);
});
