import { expect, it } from 'vitest';
import { withEntry } from '../../../shared/core/sets.ts';

it('`withEntry` leaves its map unchanged, keeps the order of keys, and copies only if something changes', () => {
  const map: ReadonlyMap<string, number | undefined> = new Map(Object.entries({ a: 1, b: 2 }));
  expect([...withEntry(map, 'a', 3)].join(' ')).toBe('a,3 b,2');
  expect(withEntry(map, 'c', undefined).has('c')).toBe(true);
  expect(withEntry(map, 'b', 2)).toBe(map);
  expect([...map].join(' ')).toBe('a,1 b,2');
});
