import { describe, expect, it } from 'vitest';
import { ActiveFaults } from '../../../shared/monitor/active-faults.ts';

describe('a node that was paused', () => {
  const paused = (): ActiveFaults => {
    const faults = new ActiveFaults();
    faults.at(10_000_000);
    faults.begin({ verb: 'pause', args: ['kmc'], untilUs: null });
    return faults;
  };

  it.each([
    ['a late watermark from before the pause', 'kmc', 10_900_000, true],
    ['a watermark of another node', 'mit', 20_000_000, true],
    ['a watermark one second later', 'kmc', 11_000_000, false],
  ])('after %s: %s up to %i us, is paused: %s', (_, node, uptoUs, isPaused) => {
    const faults = paused();
    faults.handleWatermark(node, uptoUs);
    expect(faults.isPaused('kmc')).toBe(isPaused);
  });
});

it('a new fault replaces only the one with the same command and target', () => {
  const faults = new ActiveFaults();
  for (const [verb, ...args] of [
    ['slow', 'kmc', 2],
    ['slow', 'mit', 2],
    ['pause', 'kmc'],
    ['slow', 'kmc', 5],
  ])
    faults.begin({ verb, args, untilUs: null });
  expect(faults.at(0).map(({ verb, args }) => [verb, ...args].join(' '))).toEqual([
    'slow mit 2',
    'pause kmc',
    'slow kmc 5',
  ]);
});
