/** The layout that keeps the order of every node's events, and its drawing. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawStepDiagram } from '../../../shared/diagrams/draw.ts';
import { layOutInOrder } from '../../../shared/diagrams/in-order.ts';

const lanes = [1, 2, 3].map((id) => ({ id, label: `n${id}` }));
const arrow = (from, to, sentUs, endUs, label = 'PING') => ({ from, to, sentUs, endUs, label, outcome: 'received' });
const diagramOf = (arrows, marks = []) => ({ lanes, arrows, marks, bars: [] });

it('draws every arrow forwards, and keeps the order of the events on each lane', async () => {
  const arrows = fc
    .tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 2 }), fc.nat(30), fc.nat(10))
    .map(([from, step, sentUs, delayUs]) => arrow(from, ((from + step - 1) % 3) + 1, sentUs, sentUs + delayUs));
  await fc.assert(
    fc.property(fc.array(arrows, { maxLength: 12 }), (all) => {
      const placed = layOutInOrder(diagramOf(all), 600, 12).arrows;
      for (const { fromX, toX } of placed) expect(toX).toBeGreaterThan(fromX);
      const events = placed.flatMap(({ from, to, sentUs, endUs, fromX, toX }) => [
        { node: from, atUs: sentUs, x: fromX },
        { node: to, atUs: endUs, x: toX },
      ]);
      for (const a of events)
        for (const b of events) if (a.node === b.node && a.atUs < b.atUs) expect(a.x).toBeLessThan(b.x);
    }),
  );
});

it('gives a timeout as much space as a message', () => {
  const [ping, pong] = layOutInOrder(diagramOf([arrow(1, 2, 0, 5), arrow(2, 1, 5, 5_000_000)]), 600, 12).arrows;
  expect(pong.toX - pong.fromX).toBeCloseTo(ping.toX - ping.fromX);
});

it('hides later steps without moving the earlier ones', () => {
  const diagram = diagramOf(
    [arrow(1, 2, 0, 5), arrow(2, 1, 5, 9)],
    [{ node: 1, atUs: 20, text: 'waits', kind: 'wait' }],
  );
  const part = layOutInOrder(diagram, 600, 12, 4);
  expect(part.arrows).toEqual(layOutInOrder(diagram, 600, 12).arrows.slice(0, 1));
  expect(part.marks).toEqual([]);
});

it('names a broadcast once, and escapes the name', () => {
  const layout = layOutInOrder(diagramOf([arrow(1, 2, 0, 5, '<b>'), arrow(1, 3, 0, 6, '<b>')]), 600, 12);
  const { plot } = drawStepDiagram(layout, { colour: (name) => name, height: 200, fontSize: 12 });
  expect(plot.match(/&#60;b&#62;/g)).toHaveLength(1);
  expect(plot).not.toContain('<b>');
});

it('begins a wait to the left of a later exit, although no message orders them', () => {
  const marks = [
    { node: 1, atUs: 0, kind: 'step', text: 'asks' },
    { node: 2, atUs: 1, kind: 'step', text: 'grants' },
  ];
  const bars = [
    { node: 1, kind: 'inside', fromUs: 0, untilUs: 9 },
    { node: 2, kind: 'waits', fromUs: 5 },
  ];
  const [inside, wait] = layOutInOrder({ lanes: [], arrows: [], marks, bars }, 800, 12).bars;
  expect(wait.fromX).toBeLessThan(inside.toX);
});
