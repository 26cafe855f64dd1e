import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../shared/core/protocol.ts';
import { type Duration, microseconds, ppm, type TrueTime } from '../../../shared/core/time.ts';
import { type ClockSegment, clockAt, errorAt, isWithinBound, pendingAt } from '../../../shared/runtime/oracle.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;
const us = microseconds;
const segment = (overrides: Partial<ClockSegment>): ClockSegment => ({
  trueUs: at(10),
  errorUs: us(500),
  ratePpm: ppm(0),
  driftPpm: ppm(0),
  frequencyPpm: ppm(0),
  pendingUs: us(0),
  slewing: false,
  offsetUs: null,
  offsetPpm: ppm(0),
  boundUs: null,
  boundPpm: ppm(0),
  status: 'synchronized',
  leader: nodeId(5),
  term: '1.5.1',
  ...overrides,
});

describe('a clock segment', () => {
  it('is extrapolated from its start', () => {
    const falling = segment({ ratePpm: ppm(-100) });
    expect([errorAt(falling, at(10)), errorAt(falling, at(13))]).toEqual([500, 200]);
  });

  it('extrapolates the offset and the bound at their own rates', () => {
    const claim = segment({ offsetUs: us(40), offsetPpm: ppm(-20), boundUs: us(100), boundPpm: ppm(400) });
    expect(clockAt(claim, segment({ errorUs: us(530) }), at(11))).toEqual({
      errorUs: 500,
      offsetFromLeaderUs: -20,
      trueOffsetFromLeaderUs: -30,
      boundUs: 500,
    });
  });

  it('reduces its pending correction only by the slew part of its rate', () => {
    const steady = segment({ driftPpm: ppm(50), frequencyPpm: ppm(-30), ratePpm: ppm(20), pendingUs: us(900) });
    expect(pendingAt(steady, at(12))).toBe(900);
    expect(pendingAt({ ...steady, ratePpm: ppm(320) }, at(12))).toBe(300);
  });

  it('has no offset or bound if the node reported none', () => {
    expect(clockAt(segment({}), segment({}), at(12))).toEqual({
      errorUs: 500,
      offsetFromLeaderUs: null,
      trueOffsetFromLeaderUs: 0,
      boundUs: null,
    });
  });
});

describe('the true offset', () => {
  it("is the leader's clock minus the node's own, so that a fast leader is ahead", () => {
    expect(clockAt(segment({ errorUs: us(100) }), segment({ errorUs: us(900) }), at(10)).trueOffsetFromLeaderUs).toBe(
      -800,
    );
  });
  it('is unknown while the leader is down', () =>
    expect(clockAt(segment({}), undefined, at(10)).trueOffsetFromLeaderUs).toBeNull());
  it('is unknown if the leader is in another term than its follower', () => {
    expect(clockAt(segment({}), segment({ term: '1.5.2' }), at(10)).trueOffsetFromLeaderUs).toBeNull();
  });
});

describe('an error bound', () => {
  const claim = (offset: number | null, truth: number | null, bound: number | null) =>
    isWithinBound({
      offsetFromLeaderUs: offset as Duration | null,
      trueOffsetFromLeaderUs: truth as Duration | null,
      boundUs: bound as Duration | null,
    });

  it('holds if the reported offset is within the bound of the true offset, on either side', () => {
    expect([claim(100, 150, 50), claim(100, 50, 50), claim(0, 0, 0)]).toEqual([true, true, true]);
  });
  it('is violated if the difference is more than rounding explains', () => {
    expect([claim(100, 153, 50), claim(100, 154, 50), claim(-100, 100, 50)]).toEqual([true, false, false]);
  });
  it('neither holds nor fails if it is missing or the true offset is unknown', () => {
    expect([claim(null, 0, 0), claim(0, null, 0), claim(0, 0, null)]).toEqual([undefined, undefined, undefined]);
  });
});
