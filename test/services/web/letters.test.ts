import { expect, it } from 'vitest';
import { chooseFirstSteps } from '../../../services/web/views/editor/letters.ts';

const stepsWith = (count) => ['A', '', 'B', 'C'].map((mark) => ({ mark, actions: Array(count).fill('to n1: ok') }));

it.each([
  ['all short steps with a letter', 2, 'n3 sent to n1 (A).', 'ABC'],
  ['only the long steps that the hint names', 3, 'n3 sent to n1 (A). C: n2 received it.', 'AC'],
  ['all long steps if the hint names none', 3, 'A clock is ahead.', 'ABC'],
])('shows %s above the diagram', (_, actions, facts, letters) => {
  expect(chooseFirstSteps(stepsWith(actions), facts).map(({ mark }) => mark)).toEqual([...letters]);
});
