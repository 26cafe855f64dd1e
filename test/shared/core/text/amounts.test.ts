import { expect, it } from 'vitest';
import { withReadableAmounts } from '../../../../shared/core/text/amounts.ts';

it.each([
  ['jumped by +1500000.000ms', 'jumped by +25 min'],
  ['spread 298941.412ms', 'spread 4 min 59 s'],
  ['1499950 ms apart', '25 min apart'],
  ['-12345.000ms, 59999 ms, 12000000 ms', '-12.3 s, 1 min, 3 h 20 min'],
  ['+300000.000ms, not +300012.500ms', '+5 min, not +5 min 0.0125 s'],
])('writes %s as %s', (text, expected) => expect(withReadableAmounts(text)).toBe(expected));

it.each(['9999.999ms', '0.12345 ms', 'constant:20000ms', '20000 msgs'])('leaves %s alone', (text) =>
  expect(withReadableAmounts(text)).toBe(text),
);
