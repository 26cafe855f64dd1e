/** The search itself, and how it recognises and stores states. */
import { describe, expect, it } from 'vitest';
import { explore, type Model } from '../../../../shared/simulation/model-check/explore.ts';
import { fingerprintOf } from '../../../../shared/simulation/model-check/fingerprint.ts';
import { murmurHash } from '../../../../shared/simulation/model-check/murmur-hash.ts';
import { VisitedStates } from '../../../../shared/simulation/model-check/visited-states.ts';
import { runToEnd } from '../../../../shared/simulation/simulator/slices.ts';

/** Three counters that go from 0 to 26. Most states can be reached in many ways. */
const counters = (forbidden: string): Model<readonly number[]> => ({
  initial: [0, 0, 0],
  steps: (state) => state.flatMap((n, i) => (n < 26 ? [[{ says: `raise ${i}` }, () => state.with(i, n + 1)]] : [])),
  findViolation: (state) => (state.join() === forbidden ? 'forbidden' : undefined),
});

describe('a search', () => {
  it('visits each state once', () =>
    expect(runToEnd(explore(counters('none'), 27 ** 3))).toMatchObject({ states: 27 ** 3, complete: true }));

  it('returns the first of the shortest paths, with its states', () => {
    const { violation, path } = runToEnd(explore(counters('1,0,2'), 1_000));
    expect(violation).toEqual({ rule: 'forbidden', steps: ['raise 0', 'raise 2', 'raise 2'] });
    expect(path.map(([, state]) => state.join())).toEqual(['1,0,0', '1,0,1', '1,0,2']);
  });

  it('is incomplete if it reaches its limit, or is stopped', () => {
    expect(runToEnd(explore(counters('none'), 100))).toMatchObject({ complete: false, violation: null });
    const search = explore(counters('none'), 1_000);
    // 56 states are at most 5 steps away, and the first slice ends at the 64th.
    expect(search.next(false).value).toMatchObject({ depth: 6 });
    expect(search.next(true)).toMatchObject({ done: true, value: { complete: false, violation: null } });
  });
});

describe('a fingerprint', () => {
  it('ignores the order in sets and maps, and properties that are undefined', () => {
    const map = (...keys: readonly number[]) => new Map(keys.map((key) => [key, `${key}`]));
    expect(fingerprintOf({ set: new Set([1, 2]), map: map(1, 2), leader: undefined })).toEqual(
      fingerprintOf({ set: new Set([2, 1]), map: map(2, 1) }),
    );
  });

  it('tells similar states apart', () => {
    const scalars = [0, 1, -1, -6, 0.5, 2 ** 32, '', '1', '0.5', 'null', null, true, false];
    const lists = [[], [[]], [[], []], [[1], 2], [[1, 2]], [2, 1], [1, 2], ['a', 'b'], ['ab'], ['a', 98]];
    const objects = [{}, { a: 'b' }, { ab: '' }, { a: {}, b: 1 }, { a: { b: 1 } }];
    const states = [...scalars, ...lists, ...objects, new Set([3]), new Map([[3, 1]]), new Map([[3, 2]])];
    expect(new Set(states.map((state) => fingerprintOf(state).join())).size).toBe(states.length);
    const asParts = () => states.map((state) => fingerprintOf({ nodes: [state, states[0]] }).join());
    expect(new Set(asParts()).size).toBe(states.length);
    expect(asParts()).toEqual(
      states.map((state) => fingerprintOf({ nodes: structuredClone([state, states[0]]) }).join()),
    );
  });

  it('is compared in all of its words', () => {
    const visited = new VisitedStates([0, 0, 0, 0]);
    const others = [0, 1, 2, 3].map((word) => [0, 0, 0, 0].with(word, 2 ** 30));
    for (const fingerprint of [...others, ...others, [0, 0, 0, 0]]) visited.add(fingerprint, 0, 0);
    expect(visited.size).toBe(5);
  });

  // The expected values come from the Python package mmh3.
  it.each([
    [1, [-1489240253, 325802276, 325802276, 325802276]],
    [2, [-694922597, -1391807529, -885738839, -885738839]],
    [4, [464991867, 1707775834, 1856971992, -1195896214]],
    [11, [-1219933768, 1524642849, -624321695, -2122501574]],
  ])('is MurmurHash3, for %i words', (count, expected) => {
    const words = Array.from({ length: 12 }, (_, i) => (i + 1) * (-1) ** i * 123_456_789);
    expect(murmurHash(words, 0, count)).toEqual(expected);
    expect(murmurHash([9, ...words], 1, count + 1)).toEqual(expected);
  });
});
