/** What a host's own clock is known to be worth: as its daemon says, as the kernel does, or not at all. */
import { describe, expect, it } from 'vitest';
import { parseAdjtimex, parseChronyTracking } from '../../../../services/common/host-clock.ts';

describe("a host's clock", () => {
  it('is as good as chronyd says: the last correction, the dispersion and half the delay together', () => {
    const tracking = 'A29FC87B,162.159.200.123,4,1700000000.1,0.000012,-0.000020,0.000030,-1.5,0.001,0.02,0.010000,0.000500,64.2,Normal\n';
    expect(parseChronyTracking(tracking)).toEqual({ source: 'chronyd', estimatedUs: 42, maximumUs: 5_512 });
  });

  it('is as good as the kernel was told', () =>
    expect(parseAdjtimex('0,31500,120')).toEqual({ source: 'kernel', estimatedUs: 120, maximumUs: 31_500 }));

  it.each([
    ['nobody sets it', '5,16000000,16000000'],
    ['its client estimates nothing', '0,500,0'],
    ['it may not be asked', '-1,0,0'],
    ['nobody answers', ''],
  ])('is unknown where %s', (_, text) => expect(parseAdjtimex(text)).toBeUndefined());

  it.each(['', '506 Cannot talk to daemon', '00000000,,0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,1.0,1.0,0.0,Not synchronised'])(
    'is unknown to a daemon that says: %s',
    (text) => expect(parseChronyTracking(text)).toBeUndefined(),
  );
});
