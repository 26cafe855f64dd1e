import { expect, it } from 'vitest';
import { describeClocks, describeOutlook } from '../../../../services/web/text/clock-agreement.ts';
import { describeInFull } from '../../../../shared/runtime/sentences/clock-agreement.ts';

it.each(['b', null])('has the numbers of the log for a clock that converges on %s', (from) => {
  const agreement = {
    kind: 'converging',
    spreadUs: 240_000,
    node: 'a',
    from,
    distanceUs: 200_400,
    neededUs: 3_950_000,
  };
  const onPage = `${describeClocks(agreement)}. ${describeOutlook(agreement)}`;
  const numbersIn = (text) => text.match(/[\d.]+\s(?:ms|s)\b/g).map((one) => one.replace(/\s/, ' '));
  expect(numbersIn(onPage)).toEqual(['240 ms', '200 ms', '4 s']);
  expect(numbersIn(describeInFull(agreement))).toEqual(numbersIn(onPage));
  expect(onPage).toContain(from === null ? 'group’s time' : 'b’s clock');
});
