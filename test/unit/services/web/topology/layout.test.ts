import { describe, expect, it } from 'vitest';
import { computeLayout, type LayoutNode } from '../../../../../services/web/topology/layout.ts';

const cluster = (members: number): readonly LayoutNode[] => [
  ...Array.from({ length: members }, (_, i) => ({ id: i + 1, name: `p${i + 1}`, role: 'member' as const })),
  { id: 101, name: 'mobile', role: 'device' },
  { id: 102, name: 'laptop', role: 'device' },
  { id: 103, name: 'ledger', role: 'ledger' },
];
/** What a name and a word take beneath a face. */
const label = 34;

describe.each([
  [878, 398],
  [1404, 560],
  [390, 320],
])('a stage of %i by %i pixels', (width, height) => {
  it.each([1, 2, 3, 5, 8, 10])('has room for each of %i members, its name and its crown', (members) => {
    const { positions: places, radius } = computeLayout(cluster(members), width, height);
    expect(places.size).toBe(members + 3);
    for (const { x, y } of places.values()) {
      expect(x - radius).toBeGreaterThanOrEqual(0);
      expect(x + radius).toBeLessThanOrEqual(width);
      expect(y - radius - 16).toBeGreaterThanOrEqual(0);
      expect(y + radius + label).toBeLessThanOrEqual(height);
    }
    const all = [...places.values()];
    for (const [i, a] of all.entries())
      for (const b of all.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y), `${JSON.stringify([a, b])}`).toBeGreaterThan(radius * 2);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 10])('has no face of %i members stand on what is written beneath another', (members) => {
    const { positions: places, radius } = computeLayout(cluster(members), width, height);
    const all = [...places.values()].toSorted((a, b) => a.y - b.y);
    for (const [i, upper] of all.entries())
      for (const lower of all.slice(i + 1))
        if (Math.abs(upper.x - lower.x) < radius && lower.y - upper.y > radius)
          expect(lower.y - radius).toBeGreaterThanOrEqual(upper.y + radius + label);
  });
});

describe.each([
  [876, 344, 14],
  [1396, 544, 16],
  [878, 398, 14],
])('a stage of %i by %i pixels', (width, height, text) => {
  it.each([2, 3, 4, 5, 6])('has nothing between two nodes pass through a third, with %i members', (members) => {
    const nodes = cluster(members);
    const { positions: places, radius } = computeLayout(nodes, width, height, text);
    // Large enough for its hands to be read.
    expect(radius).toBeGreaterThan(height * 0.07);
    const at = (id: number) => places.get(id) ?? { x: 0, y: 0 };
    for (const { id: from, role } of nodes) {
      // Devices and the ledger speak with members only.
      if (role !== 'member') continue;
      for (const { id: to } of nodes)
        for (const { id, role } of nodes) {
          if (from === to || id === from || id === to) continue;
          const [a, b, { x, y }] = [at(from), at(to), at(id)];
          const way = Math.hypot(b.x - a.x, b.y - a.y);
          const along = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / way;
          const aside = Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x)) / way;
          // The book is smaller than a clock.
          if (along > 0 && along < way) expect(aside, `${from} to ${to} by ${id}`).toBeGreaterThanOrEqual(radius * (role === 'ledger' ? 0.9 : 1));
        }
    }
  });
});

describe.each([
  [878, 344],
  [878, 398],
  [1404, 560],
])('a stage of %i by %i pixels', (width, height) => {
  it.each([7, 8, 9, 10, 11, 12])('has nobody of %i members stand on what is written of another', (members) => {
    const { positions: places, radius } = computeLayout(cluster(members), width, height);
    const all = [...places].flatMap(([id, place]) => (id <= members ? [place] : [])).toSorted((a, b) => a.y - b.y);
    // A word of it, in pixels.
    const half = 35;
    for (const [i, upper] of all.entries())
      for (const lower of all.slice(i + 1)) {
        const [aside, beneath] = [Math.abs(lower.x - upper.x), lower.y - upper.y];
        expect(aside >= 2 * half || beneath >= label, `names of ${JSON.stringify([upper, lower])}`).toBe(true);
        if (beneath > radius) expect(aside >= half + radius || beneath >= 2 * radius + label, `face of ${JSON.stringify(lower)}`).toBe(true);
      }
  });
});

it('has members stand clockwise by id, from the top', () => {
  const { positions: places } = computeLayout(cluster(4), 800, 400);
  const [top, right, bottom, left] = [1, 2, 3, 4].map((id) => places.get(id));
  expect(top?.x).toBe(400);
  expect(right?.x).toBeGreaterThan(400);
  expect(bottom?.y).toBeGreaterThan(right?.y ?? 0);
  expect(left?.x).toBeLessThan(400);
});
