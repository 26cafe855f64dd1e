/** Tests which links the topology draws as cut or degraded for each fault command. */
import { expect, it } from 'vitest';
import { findFaultyLinks } from '../../../../../services/web/components/network-graph/faulty-links.ts';

const nodes = ['kmc', 'mit', 'tapmi', 'sols'].map((name, i) => ({ id: i + 1, name, role: 'member' as const }));
const faultyLinks = (verb: string, ...args: string[]) =>
  findFaultyLinks([{ verb, args }], nodes).map(({ pair, is, text }) => `${pair.join('-')} ${is} ${text}`.trim());

it('cuts every link from one side to the other, and none within a side', () => {
  expect(faultyLinks('partition', 'kmc,mit/tapmi')).toEqual(['1-3 cut', '2-3 cut']);
  expect(faultyLinks('partition', 'kmc:sols')).toEqual(['1-4 cut']);
});

it('labels a degraded link with its fault, in one direction or both', () => {
  expect(faultyLinks('delay', 'kmc/mit', 'constant:50ms')).toEqual(['1-2 worse delay constant:50ms']);
  expect(faultyLinks('lose', 'sols:all', '0.2')).toEqual([
    '1-4 worse lose 0.2',
    '2-4 worse lose 0.2',
    '3-4 worse lose 0.2',
  ]);
  expect(faultyLinks('lose', 'all', '0.2')).toHaveLength(6);
});

it('shows a link that is both cut and degraded as cut, and ignores node faults', () => {
  const faults = [
    { verb: 'lose', args: ['all', '0.2'] },
    { verb: 'partition', args: ['kmc/mit'] },
  ];
  expect(findFaultyLinks(faults, nodes).find(({ pair }) => pair.join() === '1,2')?.is).toBe('cut');
  expect(faultyLinks('kill', 'kmc')).toEqual([]);
});
