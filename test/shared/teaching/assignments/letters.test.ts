import { expect, it } from 'vitest';
import { chooseFirstSteps } from '../../../../shared/teaching/assignments/letters.ts';

const stepsWith = (count) => ['A', '', 'B', 'C'].map((mark) => ({ mark, actions: Array(count).fill('to n1: ok') }));
const mark = (letter) => ({ text: `(${letter})`, letter });

it.each([
  ['all short steps with a letter', 2, [mark('A')], 'ABC'],
  ['only the long steps that the hint names', 3, [mark('A'), { text: 'sent "vote (B)"' }, mark('C')], 'AC'],
  ['all long steps if the hint names none', 3, [{ text: 'A clock is ahead.' }], 'ABC'],
])('shows %s above the diagram', (_, actions, facts, letters) => {
  expect(chooseFirstSteps(stepsWith(actions), facts).map(({ mark }) => mark)).toEqual([...letters]);
});
