/** Compares the results, sentences and tables on drift, rings and quorums with calculations that use no code of Lockstep. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drift } from '../../../../shared/teaching/exercises/drift.ts';
import { remarksOf, solve } from '../../../helpers/unit/solve.ts';

const options = { seed: Number(process.env.PROPERTY_SEED || 1), numRuns: 15 };
const integer = (min: number, max: number) => fc.integer({ min, max });
const add = (terms: readonly number[]): number => terms.reduce((a, b) => a + b, 0);
const numbersIn = (line = ''): number[] => (line.match(/-?\d+(?:\.\d+)?/g) ?? []).map(Number);
const rowsOf = (lines: readonly string[], start: RegExp): number[][] =>
  lines.filter((line) => start.test(line)).map((line) => numbersIn(line));

const units = { h: 3_600, min: 60, s: 1, ms: 1e-3, µs: 1e-6, ns: 1e-9 };
/** The lengths of time in a sentence, in seconds. */
const secondsIn = (line: string): number[] =>
  line
    .match(/(?:[\d.]+ (?:h|min|[mµn]?s)\b ?)+/g)
    .map((span) => add([...span.matchAll(/([\d.]+) (\S+)/g)].map(([, n, unit]) => Number(n) * units[unit])));
/** An answer has six significant digits. */
const near = (...values: number[]) =>
  values.map((value) => expect.toSatisfy((found) => Math.abs(found - value) <= 1e-5 * Math.abs(value)));

const wordings: readonly ((ppm: number) => string)[] = [
  (ppm) => `${ppm > 0 ? '+' : ''}${ppm}ppm`,
  (ppm) => `${Math.abs(ppm)} ppm ${ppm > 0 ? 'fast' : 'slow'}`,
  (ppm) => `${ppm > 0 ? 'gains' : 'loses'} ${Math.abs(ppm) * 60} us a minute`,
];

it('calculates the skew and the interval', () =>
  fc.assert(
    fc.property(
      fc.uniqueArray(integer(-500, 500), { minLength: 2, maxLength: 4 }),
      integer(1, 9_000),
      integer(0, 9),
      integer(10, 900),
      (ppms, interval, leftMs, limitMs) => {
        const [left, limit, bound] = [leftMs / 1e3, limitMs / 1e3, Math.max(...ppms.map(Math.abs))];
        const questions = [
          ...wordings.map((write) => [{ rates: ppms.map(write).join(', ') }, ppms]),
          [{ rates: ppms.map((ppm) => 1e6 + ppm).join(', '), nominal: '1000000' }, ppms],
          [{ rates: `${bound}ppm` }, [bound, -bound]],
        ];
        for (const [input, drifts] of questions) {
          const { result, summary, working, diagram } = drift.solve({
            ...input,
            interval: `${Math.floor(interval / 60)} min ${interval % 60} s`,
            limit: `${limitMs}ms`,
            residual: `${leftMs}ms`,
          });
          const [fast, slow] = [Math.max(...drifts) / 1e6, Math.min(...drifts) / 1e6];
          const apart = fast - slow;
          const [skew, longest] = [left + apart * interval, (limit - left) / apart];
          const withExact = drifts === ppms ? [] : [near(left + fast * interval, 2 * longest)];
          expect([result.relativeDriftPpm, result.skewUs, result.intervalUs]).toEqual(
            near(apart * 1e6, skew * 1e6, longest * 1e6),
          );
          expect(summary.map(secondsIn)).toEqual([near(skew), near(limit, longest), ...withExact]);
          const [relative, largest, most] = working.slice(-3).map((line) => numbersIn(line));
          expect([diagram.lowShare]).toEqual(near(left / skew));
          const shown = left === 0 ? [] : [left];
          expect(relative).toEqual(near(fast, slow, apart));
          expect(largest.slice(0, 3 + shown.length)).toEqual(near(...shown, apart, interval, skew));
          expect(most.slice(0, 3 + shown.length)).toEqual(near(limit, ...shown, apart, longest));
        }
      },
    ),
    { ...options, numRuns: 50 },
  ));

const rings = fc.uniqueArray(integer(0, 60), { minLength: 2, maxLength: 9 });
/** The processes that a message from `id` reaches in one lap, the last of which is `id`. */
const lapOf = (ring: readonly number[], id: number, way = 1): number[] =>
  ring.map((_, i) => ring.at((ring.indexOf(id) + way * (i + 1)) % ring.length));
const untilHigher = (id: number, path: readonly number[]): number[] =>
  path.slice(0, path.findIndex((other) => other > id) + 1 || undefined);

it('counts the messages of the ring election, which skip a crashed process', () =>
  fc.assert(
    fc.property(rings, integer(1, 2), (ring, k) => {
      const [n, starters] = [ring.length, ring.slice(0, k).toSorted((a, b) => a - b)];
      const { result, summary, working } = solve('ring', { order: `${ring},99`, down: '99', initiator: `${starters}` });
      const paths = starters.map((id) => [...(k > 1 ? [id] : []), n, id, ...lapOf(ring, id)]);
      expect(result).toMatchObject({ winner: Math.max(...ring), total: 2 * n * k });
      expect(numbersIn(summary.join())).toEqual([Math.max(...ring), 2 * n * k]);
      expect(rowsOf(working, /^(?:ELECTION|COORDINATOR)/)).toEqual([...paths, ...paths]);
      expect(rowsOf(working, /^(?:Delivered|With)/)).toEqual([
        [n * k, n * k, 2 * n * k],
        k === 1 ? [n, 2, 2 * n, 2, 2 * n * n] : [n, k, 2, 2 * n * k],
      ]);
    }),
    options,
  ));

it('counts the messages of Chang and Roberts', () =>
  fc.assert(
    fc.property(rings, fc.boolean(), (ring, allStart) => {
      const n = ring.length;
      const { result, working } = solve('ring', {
        algorithm: 'chang-roberts',
        order: `${ring}`,
        initiator: allStart ? 'all' : `${ring[0]}`,
      });
      const candidates = ring.filter((id, i) => allStart || id > Math.max(...ring.slice(0, i)));
      const paths = candidates.map((id) => untilHigher(id, lapOf(ring, id)));
      expect(result).toMatchObject({ winner: Math.max(...ring), total: paths.flat().length + n });
      expect(rowsOf(working, /^ELECTION\(/).toSorted()).toEqual(
        candidates.map((id, i) => [id, paths[i].length, id, ...paths[i]]).toSorted(),
      );
      expect(rowsOf(working, / case is/).map((row) => row.at(-1))).toEqual(
        allStart ? [3 * n - 1, add(ring.map((_, i) => i + 2))] : [2 * n, 3 * n - 1],
      );
    }),
    options,
  ));

it('counts the messages in each phase of Hirschberg and Sinclair', () =>
  fc.assert(
    fc.property(rings, (ring) => {
      const [n, rows] = [ring.length, []];
      for (let [candidates, distance] = [ring, 1]; candidates.length > 0; distance *= 2) {
        const pathsOf = (id: number) => [1, -1].map((way) => untilHigher(id, lapOf(ring, id, way).slice(0, distance)));
        const answeredOf = (id: number) => pathsOf(id).filter((path) => path.at(-1) < id);
        const [probes, replies] = [pathsOf, answeredOf].map((list) => candidates.flatMap(list).flat().length);
        rows.push([rows.length, distance, probes, replies, probes + replies, ...candidates]);
        candidates = candidates.filter((id) => answeredOf(id).length === 2);
      }
      const { result, working } = solve('ring', { algorithm: 'hirschberg-sinclair', order: `${ring}` });
      expect(rowsOf(working, /^\d+ {2}/)).toEqual(rows);
      expect(result).toMatchObject({
        winner: Math.max(...ring),
        total: add(rows.map((row) => row[4])) + n,
        phases: rows.map(([phase, , probes, replies, , ...candidates]) => ({ phase, probes, replies, candidates })),
      });
      expect(rowsOf(working, /^(?:ELECTED|With)/).map((row) => row.at(-1))).toEqual([
        n,
        8 * n * (1 + Math.ceil(Math.log2(n))) + n,
      ]);
    }),
    options,
  ));

it.each([2, 3, 4, 5, 7, 9, 10, 14])('finds the grid and the quorums of %i processes', (n) => {
  const ids = Array.from({ length: n }, (_, i) => 3 * i + 2);
  const width = [1, 2, 3, 4].find((each) => each * each >= n);
  const grid = [0, 1, 2, 3].map((row) => ids.slice(row * width, (row + 1) * width)).filter(({ length }) => length > 0);
  for (const id of [ids[1], ids.at(-1)]) {
    const own = grid.find((row) => row.includes(id));
    const quorum = grid.flatMap((row) => (row === own ? row : (row[own.indexOf(id)] ?? [])));
    const others = quorum.length - 1;
    const { result, summary, working, task } = solve('mutex', {
      algorithm: 'maekawa',
      nodes: `${ids}`,
      requests: `${id}`,
    });
    expect(result.total).toBe(3 * others);
    expect(numbersIn(remarksOf(task))).toEqual([width]);
    expect(rowsOf(summary, /./)).toEqual([[id], [3 * others], [id, quorum.length, ...quorum]]);
    expect(rowsOf(working, /^ /)).toEqual(grid);
    expect(rowsOf(working, /^[A-Z]+ +\d/)).toEqual([[others], [others], [others]]);
  }
});
