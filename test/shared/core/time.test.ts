import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type ClockTime,
  driftOver,
  elapsed,
  explainDuration,
  half,
  isTimeUnit,
  later,
  longest,
  magnitude,
  maxDriftOver,
  mean,
  microseconds,
  milliseconds,
  minus,
  negated,
  parseDuration,
  ppm,
  seconds,
  shortest,
  sum,
} from '../../../shared/core/time.ts';

const us = microseconds;

describe('durations', () => {
  it('are whole microseconds, however they are made', () => {
    expect([us(1.4), us(1.6), milliseconds(1.2345), seconds(0.0000015)]).toEqual([1, 2, 1235, 2]);
  });

  it('add, subtract and compare with their signs', () => {
    expect(sum(us(1), us(-3), us(7))).toBe(5);
    expect(sum()).toBe(0);
    expect(minus(us(2), us(5))).toBe(-3);
    expect([magnitude(us(-3)), magnitude(us(3))]).toEqual([3, 3]);
    expect([shortest(us(-5), us(2)), longest(us(-5), us(2))]).toEqual([-5, 2]);
  });

  it('have no negative zero, which would print and compare differently', () => {
    expect(Object.is(negated(us(0)), 0)).toBe(true);
    expect(Object.is(us(-0.4), 0)).toBe(true);
    expect(Object.is(driftOver(us(-1), ppm(1)), 0)).toBe(true);
    expect(Object.is(half(us(-1)), 0)).toBe(true);
  });

  it('round a mean of a third to the nearest microsecond', () => {
    expect(mean([0, 3000, -4000].map(us))).toBe(-333);
    expect(mean([1, 2].map(us))).toBe(2);
  });

  it('measure the time between two instants of one clock', () => {
    const at = 1_000 as ClockTime;
    expect(elapsed(at, later(at, us(250)))).toBe(250);
    expect(elapsed(later(at, us(250)), at)).toBe(-250);
  });

  it('stay exact for wall clocks until the year 2255', () => {
    const end = (Date.UTC(2255, 0, 1) * 1_000) as ClockTime;
    expect(Number.isSafeInteger(end + 1)).toBe(true);
    expect(elapsed(end, later(end, us(1)))).toBe(1);
  });
});

describe('the drift over a span', () => {
  it('is 50 microseconds a second at 50 ppm, and as much is lost at -50 ppm', () => {
    expect(driftOver(seconds(1), ppm(50))).toBe(50);
    expect(driftOver(seconds(60), ppm(-50))).toBe(-3_000);
  });

  it('never exceeds its bound, for positive or negative spans', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -1e12, max: 1e12 }), fc.double({ min: 0, max: 1e5, noNaN: true }), (span, rate) => {
        const bound = maxDriftOver(us(span), ppm(rate));
        expect(Number.isSafeInteger(bound)).toBe(true);
        expect(bound).toBeGreaterThanOrEqual((Math.abs(span) * rate) / 1e6);
        expect(Math.abs(driftOver(us(span), ppm(rate)))).toBeLessThanOrEqual(bound + 0.5);
      }),
    );
  });
});

describe('a duration as text', () => {
  it.each([
    ['500ms', 500_000],
    ['-1.5s', -1_500_000],
    ['+250us', 250],
    ['10min', 600_000_000],
    ['1h', 3_600_000_000],
    ['0s', 0],
    ['0.5us', 1],
    ['6 s', 6_000_000],
    [' 5MS\r', 5_000],
    ['.5s', 500_000],
    ['2 Seconds', 2_000_000],
    ['250µs', 250],
    ['−10 min', -600_000_000],
  ])('%s is %d us', (text, n) => expect(parseDuration(text)).toBe(n));

  it.each([
    '',
    '5',
    'ms',
    '1,500ms',
    '1e3ms',
    '5m',
    '5.s',
    '--5ms',
    '5msx',
    '5days',
    'Infinitys',
    'NaNms',
    '0x5ms',
    '1 500ms',
  ])('%j is rejected', (text) => expect(parseDuration(text)).toBeUndefined());

  it.each([
    ['1,500ms', 'the comma is ambiguous: write 1500ms or 1.500ms'],
    ['1,5s', 'a number cannot contain a comma: use a point for decimals, and do not group digits'],
    ['5', 'the unit is missing: write 5s or 5ms'],
    ['5m', 'the unit m is ambiguous: write 5min or 5ms'],
    ['1min30s', 'use one number and one of the units us, ms, s, min and h'],
    ['1.2.3s', '1.2.3 is not a number'],
    [`${'9'.repeat(20)}h`, 'the duration is too long'],
    ['5s', undefined],
    ['soon', undefined],
  ])('%j is explained', (text, cause) => expect(explainDuration(text)).toBe(cause));

  it('can have its unit as a separate word', () =>
    expect(['s', 'MS', 'kmc', ''].map(isTimeUnit)).toEqual([true, true, false, false]));

  it('is rejected if it is too long to count exactly', () =>
    expect(parseDuration(`${'9'.repeat(20)}h`)).toBeUndefined());

  it('is unchanged after formatting and parsing', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -1e9, max: 1e9 }), (n) => {
        expect(parseDuration(`${n}us`)).toBe(n);
      }),
    );
  });
});

it.each([
  0.5,
  -0.5,
  1.5,
  -1.5,
  0.49999999999999994,
  -0.5000000000000001,
  -0,
  -1e-20,
  2 ** 52 + 1,
  Number.POSITIVE_INFINITY,
  Number.NaN,
])('`microseconds` rounds %d as `Math.round` does, but never to -0', (n) =>
  expect(microseconds(n)).toBe(Math.round(n) + 0),
);
