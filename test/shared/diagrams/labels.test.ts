import { expect, it } from 'vitest';
import { createLabelPlacer, placesAround, wrapText } from '../../../shared/diagrams/labels.ts';

const size = { width: 60, height: 20 };
const right = { x: 1, y: 0 };
const node = { x: 100, y: 100, width: 40, height: 40 };

it('puts a label on the wanted side of its node', () => {
  const place = createLabelPlacer([], 200, 200);
  place([node]);
  expect(place(placesAround(node, size, right, [25]))).toMatchObject({
    x: expect.closeTo(155),
    y: expect.closeTo(100),
    isOmitted: false,
  });
});

it('keeps labels off each other, off the node and inside the picture, and omits those without a place', () => {
  const place = createLabelPlacer([], 150, 130, true);
  place([node]);
  const boxes = Array.from({ length: 12 }, () => place(placesAround(node, size, right, [25, 50])));
  const shown = boxes.filter(({ isOmitted }) => !isOmitted);
  expect(shown.length).toBeGreaterThan(3);
  expect(shown.length).toBeLessThan(boxes.length);
  for (const [i, a] of shown.entries()) {
    expect(Math.min(a.x - 30, 120 - a.x, a.y - 10, 120 - a.y)).toBeGreaterThanOrEqual(0);
    for (const b of [node, ...shown.slice(0, i)])
      expect(Math.abs(a.x - b.x) >= (60 + b.width) / 2 || Math.abs(a.y - b.y) >= (20 + b.height) / 2).toBe(true);
  }
});

it('prefers a place that no line crosses', () => {
  const place = createLabelPlacer([{ x1: 150, y1: 0, x2: 150, y2: 200 }], 200, 200);
  expect(place(placesAround(node, size, right, [25])).x + 30).toBeLessThanOrEqual(150);
});

it('wraps a text at its spaces, and keeps a word that is too long', () => {
  expect(wrapText('defers REPLY to 1, 2', 80, 10)).toEqual(['defers REPLY', 'to 1, 2']);
  expect(wrapText('unreachable', 10, 10)).toEqual(['unreachable']);
});
