import { expect, it } from 'vitest';
import { configForStart } from '../../../services/node/start-settings.ts';

const node = { cristian: { settle: 3e6 }, berkeley: { settle: 3e6 }, election: { listen: 3e5 } };

it('listens longer for a leader at the first start, and leaves time to see the offsets', () =>
  expect(configForStart(node, 'nothing')).toEqual({ ...node, election: { listen: 1e6 } }));

it.each(['the same oscillator', 'another oscillator', 'an unreadable file'])(
  'corrects the clock sooner after a restart that finds %s',
  (found) =>
    expect(configForStart(node, found)).toEqual({ ...node, cristian: { settle: 2e5 }, berkeley: { settle: 2e5 } }),
);
