import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shareStructure } from '../../../../../services/web/data/history/structural-sharing.ts';

describe('structural sharing', () => {
  it('preserves the new value', async () => {
    const value = fc.jsonValue({ depthSize: 'xlarge' });
    await fc.assert(
      fc.property(value, value, (before, now) => {
        expect(shareStructure(before, structuredClone(now))).toEqual(now);
      }),
    );
  });

  it('reuses the parts that are equal', () => {
    const before = { clock: { errorUs: 3 }, waits: ['kmc'], faults: [] };
    const now = shareStructure(before, { clock: { errorUs: 4 }, waits: ['kmc'], faults: [{}] });
    expect(now.clock).not.toBe(before.clock);
    expect(now.waits).toBe(before.waits);
    expect(now.faults).not.toBe(before.faults);
    expect(shareStructure(now, structuredClone(now))).toBe(now);
  });
});
