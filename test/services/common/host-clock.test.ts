/** The error of the host's clock, as reported by chronyd or the kernel. */
import { describe, expect, it } from 'vitest';
import { parseAdjtimex, parseChronyTracking } from '../../../services/common/host-clock.ts';

describe("the error of the host's clock", () => {
  it('from chronyd is at most the last correction plus the dispersion plus half the delay', () => {
    const tracking =
      'A29FC87B,162.159.200.123,4,1700000000.1,0.000012,-0.000020,0.000030,-1.5,0.001,0.02,0.010000,0.000500,64.2,Normal\n';
    expect(parseChronyTracking(tracking)).toEqual({ source: 'chronyd', estimatedUs: 42, maximumUs: 5_512 });
  });

  it('from the kernel is the result of adjtimex', () =>
    expect(parseAdjtimex('0,31500,120')).toEqual({ source: 'kernel', estimatedUs: 120, maximumUs: 31_500 }));

  it.each([
    ['no daemon sets the clock', '5,16000000,16000000'],
    ['the NTP client gives no estimate', '0,500,0'],
    ['adjtimex is not permitted', '-1,0,0'],
    ['there is no output', ''],
  ])('is unknown if %s', (_, text) => expect(parseAdjtimex(text)).toBeUndefined());

  it.each(['', '506 Cannot talk to daemon', '00000000,,0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,1.0,1.0,0.0,Not synchronised'])(
    'is unknown if chronyd answers: %s',
    (text) => expect(parseChronyTracking(text)).toBeUndefined(),
  );
});
