import { expect, it } from 'vitest';
import { layOutInGroups, stepsFor } from '../../../shared/diagrams/in-groups.ts';

const arrow = (label, from, to, sentUs, endUs) => ({ label, from, to, sentUs, endUs, outcome: 'received' });

it('draws a late reply as arriving after the wait, and between what its receiver sent before and after it', () => {
  const diagram = {
    lanes: [1, 2, 3].map((id) => ({ id, label: `p${id}` })),
    arrows: [
      arrow('ELECTION', 2, 3, 0, 10),
      arrow('OK', 3, 2, 10, 200),
      arrow('COORDINATOR', 2, 1, 100, 110),
      arrow('ELECTION', 2, 3, 300, 310),
    ],
    marks: [{ kind: 'wait', node: 2, atUs: 100, text: 'waited' }],
    bars: [],
  };
  const { arrows, marks } = layOutInGroups(diagram, stepsFor(diagram, 800, 13), 800, 13);
  const [reply, before, after] = [10, 100, 300].map((us) => arrows.find(({ sentUs }) => sentUs === us));
  expect(reply.fromX).toBeLessThan(marks[0].x);
  expect(reply.toX).toBeGreaterThan(before.toX);
  expect(reply.toX).toBeLessThan(after.toX);
});
