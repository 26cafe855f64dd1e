import { describe, expect, it } from 'vitest';
import { ActiveFaults } from '../../../../../services/console/monitor/active-faults.ts';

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
