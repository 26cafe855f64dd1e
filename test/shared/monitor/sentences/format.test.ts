import { describe, expect, it } from 'vitest';
import { formatCount } from '../../../../shared/core/text/plural.ts';
import {
  formatErrorBound,
  formatLimits,
  formatPpm,
  formatSigned,
  formatTermNumber,
  formatTimeOfDay,
  formatTimeSpan,
} from '../../../../shared/monitor/sentences/format.ts';

/** Replaces non-breaking spaces, so that the expected strings are easier to read. */
const plain = (text: string): string => text.replaceAll('\u00a0', ' ');

describe('numbers in the web UI', () => {
  it.each([
    [{ least: 28, most: 28 }, '28'],
    [{ least: 0, most: 1_000 }, '≤ 1,000'],
    [{ least: 4, most: 11 }, '4 to 11'],
    [{ least: 4, most: null }, '≥ 4'],
  ])('%o allows %s', (limits, text) => expect(plain(formatLimits(limits))).toBe(text));

  it.each([
    [3_421, '+3.42 ms'],
    [-350_000, '−350.0 ms'],
    [99_949, '+99.95 ms'],
    [99_951, '+100.0 ms'],
    [12_000_000, '+12 s'],
    [-1_500_000_000, '−25 min'],
    [-4, '0.00 ms'],
    [-6, '−0.01 ms'],
    [0, '0 ms'],
    [null, '–'],
  ])('%d µs is %s', (us, text) => expect(plain(formatSigned(us))).toBe(text));

  it('gives a bound both signs, and a duration none', () => {
    expect(plain(formatErrorBound(900))).toBe('±0.90 ms');
    expect(plain(formatTimeSpan(-900))).toBe('0.9 ms');
    expect([formatErrorBound(null), formatTimeSpan(undefined)]).toEqual(['–', '–']);
  });

  it('signs rates', () =>
    expect([formatPpm(80), formatPpm(-12.4), formatPpm(null)].map(plain)).toEqual(['+80 ppm', '−12 ppm', '–']));
  it('groups thousands', () => expect(formatCount(1_234_567)).toBe('1,234,567'));
  it('shortens a term to its number', () =>
    expect([formatTermNumber('12.5.1750000000000000'), formatTermNumber(null)]).toEqual(['12', '–']));
});

describe('the time of day', () => {
  const noon = Date.UTC(2026, 0, 2, 12, 0, 0, 7) * 1_000;

  it('is local', () => {
    expect(formatTimeOfDay(noon, 0)).toBe('12:00:00.007');
    expect(formatTimeOfDay(noon, 330)).toBe('17:30:00.007');
  });

  it('wraps at midnight in both directions', () => {
    expect(formatTimeOfDay(noon, 12 * 60)).toBe('00:00:00.007');
    expect(formatTimeOfDay(noon, -12 * 60 - 1)).toBe('23:59:00.007');
  });

  it('truncates to milliseconds', () => expect(formatTimeOfDay(noon + 992_999, 0)).toBe('12:00:00.999'));
});
