/** Which links the stage draws as cut or worse, for deeds as they are written. */
import { expect, it } from 'vitest';
import { findFaultyLinks } from '../../../../../services/web/topology/faulty-links.ts';

const nodes = ['kmc', 'mit', 'tapmi', 'sols'].map((name, i) => ({ id: i + 1, name, role: 'member' as const }));
const shaped = (verb: string, ...args: string[]) =>
  findFaultyLinks([{ verb, args }], nodes).map(({ pair, is, text }) => `${pair.join('-')} ${is} ${text}`.trim());

it('cuts every link from one side to the other, and none within a side', () => {
  expect(shaped('partition', 'kmc,mit/tapmi')).toEqual(['1-3 cut', '2-3 cut']);
  expect(shaped('partition', 'kmc:sols')).toEqual(['1-4 cut']);
});

it('names what makes a link worse, in one direction or in both', () => {
  expect(shaped('delay', 'kmc/mit', 'constant:50ms')).toEqual(['1-2 worse delay constant:50ms']);
  expect(shaped('lose', 'sols:all', '0.2')).toEqual(['1-4 worse lose 0.2', '2-4 worse lose 0.2', '3-4 worse lose 0.2']);
  expect(shaped('lose', 'all', '0.2')).toHaveLength(6);
});

it('shows the cut where a link is both, and nothing for what is done to nodes', () => {
  const faults = [
    { verb: 'lose', args: ['all', '0.2'] },
    { verb: 'partition', args: ['kmc/mit'] },
  ];
  expect(findFaultyLinks(faults, nodes).find(({ pair }) => pair.join() === '1,2')?.is).toBe('cut');
  expect(shaped('kill', 'kmc')).toEqual([]);
});
