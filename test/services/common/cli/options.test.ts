import { expect, it } from 'vitest';
import { parseDelayOption } from '../../../../services/common/cli/options.ts';

it('reads a plain duration as a constant delay, as LINK_DELAY does', () =>
  expect(parseDelayOption('50ms')).toEqual({ distribution: 'constant', value: 50_000 }));

it.each(['50', '-50ms', '2ms:8ms'])('refuses the delay %s', (text) =>
  expect(() => parseDelayOption(text)).toThrow('constant:10ms'),
);
