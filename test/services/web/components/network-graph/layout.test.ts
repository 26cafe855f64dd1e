import { describe, expect, it } from 'vitest';
import {
  computeLayout,
  type LayoutNode,
  type Place,
  type Point,
} from '../../../../../services/web/components/network-graph/layout.ts';
import { distanceToSegment } from '../../../../../services/web/components/spacetime/hit.ts';

const cluster = (members: number): readonly LayoutNode[] => [
  ...Array.from({ length: members }, (_, i) => ({ id: i + 1, name: `p${i + 1}`, role: 'member' as const })),
  { id: 101, name: 'mobile', role: 'device' },
  { id: 102, name: 'laptop', role: 'device' },
  { id: 103, name: 'ledger', role: 'ledger' },
];
const stages = [
  [878, 344, 14],
  [878, 398, 14],
  [1404, 560, 16],
  [368, 400, 12],
] as const;

describe.each(stages)('a topology of %i by %i pixels', (width, height, text) => {
  /** The half width and half height of a label. */
  const [halfX, halfY] = [3.2 * text, 1.1 * text];

  describe.each([1, 2, 3, 4, 5, 6, 7, 8, 10])('with %i members', (members) => {
    const { positions, radius } = computeLayout(cluster(members), width, height, text);
    const places = [...positions.values()];
    const pairs = places.flatMap((a, i) => places.slice(i + 1).map((b) => [a, b] as const));
    const labelOf = ({ x, y, outward }: Place): Point => ({
      x: x + outward.x * (radius + 4 + halfX),
      y: y + outward.y * (radius + 3 + halfY),
    });

    it('has room for each node and its label', () => {
      expect(places).toHaveLength(members + 3);
      for (const { x, y } of places.map(labelOf))
        expect(Math.min(x - halfX, width - x - halfX, y - halfY, height - y - halfY)).toBeGreaterThanOrEqual(0);
      for (const [a, b] of pairs) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * radius);
    });

    it('lets no label cover another label or a node', () => {
      const areApart = (a: Point, b: Point, x: number, y: number): boolean =>
        Math.abs(a.x - b.x) >= x || Math.abs(a.y - b.y) >= y;
      expect(pairs.filter(([a, b]) => !areApart(labelOf(a), labelOf(b), 2 * halfX, 2 * halfY))).toEqual([]);
      expect(
        places.filter((a) => !places.every((b) => areApart(labelOf(a), b, halfX + radius, halfY + radius))),
      ).toEqual([]);
    });

    // A larger cluster would need nodes that are too small to read.
    if (members <= 6)
      it('passes no link through a third node', () => {
        for (const [a, b] of pairs)
          for (const { x, y } of places.filter((other) => other !== a && other !== b))
            expect(distanceToSegment([a.x, a.y], [b.x, b.y], x, y)).toBeGreaterThanOrEqual(radius);
      });
  });
});

it.each([3, 5, 8, 12])('places %i members clockwise over the top, by id or in the order of their ring', (members) => {
  const ids = Array.from({ length: members }, (_, i) => i + 1);
  for (const ring of [undefined, ids.map((id) => ((id * 7 + 2) % members) + 1)]) {
    const { positions } = computeLayout(cluster(members), 800, 400, 14, ring);
    const angles = (ring ?? ids)
      .map((id) => positions.get(id) as Place)
      .map(({ x, y }) => Math.atan2(x - 400, 200 - y));
    expect(angles).toEqual(angles.toSorted((a, b) => a - b));
  }
});
