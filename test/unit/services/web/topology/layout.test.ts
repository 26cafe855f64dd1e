import { describe, expect, it } from 'vitest';
import { computeLayout, type LayoutNode } from '../../../../../services/web/topology/layout.ts';

const cluster = (members: number): readonly LayoutNode[] => [
  ...Array.from({ length: members }, (_, i) => ({ id: i + 1, name: `p${i + 1}`, role: 'member' as const })),
  { id: 101, name: 'mobile', role: 'device' },
  { id: 102, name: 'laptop', role: 'device' },
  { id: 103, name: 'ledger', role: 'ledger' },
];
/** The height of the name and status beneath a clock face, in pixels. */
const label = 34;

describe.each([
  [878, 398],
  [1404, 560],
  [390, 320],
])('a topology of %i by %i pixels', (width, height) => {
  it.each([1, 2, 3, 5, 8, 10])('has room for each of %i members, its name and its crown', (members) => {
    const { positions, radius } = computeLayout(cluster(members), width, height);
    expect(positions.size).toBe(members + 3);
    for (const { x, y } of positions.values()) {
      expect(x - radius).toBeGreaterThanOrEqual(0);
      expect(x + radius).toBeLessThanOrEqual(width);
      expect(y - radius - 16).toBeGreaterThanOrEqual(0);
      expect(y + radius + label).toBeLessThanOrEqual(height);
    }
    const all = [...positions.values()];
    for (const [i, a] of all.entries())
      for (const b of all.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y), `${JSON.stringify([a, b])}`).toBeGreaterThan(radius * 2);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 10])('with %i members, no face covers the label of another', (members) => {
    const { positions, radius } = computeLayout(cluster(members), width, height);
    const all = [...positions.values()].toSorted((a, b) => a.y - b.y);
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
])('a topology of %i by %i pixels', (width, height, text) => {
  it.each([2, 3, 4, 5, 6])('with %i members, no link passes through a third node', (members) => {
    const nodes = cluster(members);
    const { positions, radius } = computeLayout(nodes, width, height, text);
    // The face must be large enough to read its hands.
    expect(radius).toBeGreaterThan(height * 0.07);
    const at = (id: number) => positions.get(id) ?? { x: 0, y: 0 };
    for (const { id: from, role } of nodes) {
      // Devices and the ledger have links to members only.
      if (role !== 'member') continue;
      for (const { id: to } of nodes)
        for (const { id, role } of nodes) {
          if (from === to || id === from || id === to) continue;
          const [a, b, { x, y }] = [at(from), at(to), at(id)];
          const length = Math.hypot(b.x - a.x, b.y - a.y);
          const along = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / length;
          const aside = Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x)) / length;
          // The ledger's icon is smaller than a clock face.
          if (along > 0 && along < length) expect(aside, `${from} to ${to} by ${id}`).toBeGreaterThanOrEqual(radius * (role === 'ledger' ? 0.9 : 1));
        }
    }
  });
});

describe.each([
  [878, 344],
  [878, 398],
  [1404, 560],
])('a topology of %i by %i pixels', (width, height) => {
  it.each([7, 8, 9, 10, 11, 12])('with %i members, no face or label covers another label', (members) => {
    const { positions, radius } = computeLayout(cluster(members), width, height);
    const all = [...positions].flatMap(([id, place]) => (id <= members ? [place] : [])).toSorted((a, b) => a.y - b.y);
    // Half the width of a label, in pixels.
    const half = 35;
    for (const [i, upper] of all.entries())
      for (const lower of all.slice(i + 1)) {
        const [aside, beneath] = [Math.abs(lower.x - upper.x), lower.y - upper.y];
        expect(aside >= 2 * half || beneath >= label, `names of ${JSON.stringify([upper, lower])}`).toBe(true);
        if (beneath > radius) expect(aside >= half + radius || beneath >= 2 * radius + label, `face of ${JSON.stringify(lower)}`).toBe(true);
      }
  });
});

it('positions members clockwise by id, from the top', () => {
  const { positions } = computeLayout(cluster(4), 800, 400);
  const [top, right, bottom, left] = [1, 2, 3, 4].map((id) => positions.get(id));
  expect(top?.x).toBe(400);
  expect(right?.x).toBeGreaterThan(400);
  expect(bottom?.y).toBeGreaterThan(right?.y ?? 0);
  expect(left?.x).toBeLessThan(400);
});

it.each([3, 5, 8, 12])('places a ring of %i members clockwise in its own order, and no two faces overlap', (members) => {
  const ring = Array.from({ length: members }, (_, i) => ((i * 7 + 2) % members) + 1);
  const { positions, radius } = computeLayout(cluster(members), 878, 344, 14, ring);
  const centre = positions.get(103);
  const angles = ring.map((id) => positions.get(id)).map(({ x, y }) => (Math.atan2(x - centre.x, centre.y - y) + 2 * Math.PI) % (2 * Math.PI));
  expect(angles).toEqual(angles.toSorted((a, b) => a - b));
  const all = [...positions.values()];
  for (const [i, a] of all.entries()) for (const b of all.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * radius);
});
