import { expect, it } from 'vitest';
import { amount, amountsOf, clause, joinClauses, nodeName, nodesOf } from '../../../../shared/core/text/clause.ts';

const kmc = nodeName('kmc');

it.each([
  [amount(1_500e6, 'offset'), '+25 min'],
  [amount(90e6), '1 min 30 s'],
  [amount(-90e6), '-1 min 30 s'],
  [amount(50_004), '50 ms'],
])('writes %s', (one, text) => expect(String(one)).toBe(text));

it('rounds no amount if two different ones would look equal', () => {
  expect(String(clause`${amount(300e6, 'offset')}, not ${amount(300_012_500, 'offset')}`)).toBe(
    '+5 min, not +5 min 0.0125 s',
  );
  expect(String(clause`${amount(50_004)}, more than ${amount(50_000)}`)).toBe('50.004 ms, more than 50 ms');
});

it('rounds no amount beside a bound', () =>
  expect(String(clause`${amount(14, 'offset')} ${amount(6, 'bound')}`)).toBe('+0.014 ms ±0.006 ms'));

it('keeps the data of nested clauses', () => {
  const late = clause`OK from ${joinClauses([kmc, nodeName('mit')], ' to ')}`;
  const text = clause`${kmc} lost ${0} rounds: ${late} took ${amount(2e6)}`;
  expect([nodesOf(text), amountsOf(text)]).toEqual([['kmc', 'mit'], [2e6]]);
  expect(String(text)).toBe('kmc lost 0 rounds: OK from kmc to mit took 2 s');
});
