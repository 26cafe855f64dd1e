import { expect, it } from 'vitest';
import { formatPrinted } from '../../../../../services/web/views/code/printed.ts';

const printing = (text: string) => [{ at: 1_500_000, node: 2, actions: [{ type: 'log', text }] }];

it('gives each printed line a line of its own, whatever the length of all of them', () => {
  const lines = ['a'.repeat(150), 'b'.repeat(150), 'c'];
  expect(formatPrinted(printing(lines.join('\n')))).toEqual(lines.map((line) => `  1.500 s  n2  ${line}`));
});

it('counts the lines that it leaves out', () => {
  expect(formatPrinted(printing(`${'x\n'.repeat(204)}x`)).slice(199)).toEqual(['  1.500 s  n2  x', '... 5 more']);
});
