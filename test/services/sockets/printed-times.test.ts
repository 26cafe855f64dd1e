import { expect, it } from 'vitest';
import { findPrintedTimes } from '../../../services/sockets/printed-times.ts';

/** The first clock is 1 s ahead, and the mean 5 s. In India it is 15:30:00. */
const offsets = [1e6, 4e6, 10e6];
const moment = { atUs: Date.parse('2027-03-01T10:00:00Z') * 1e3, zoneUs: 5.5 * 3_600e6 };

it.each([
  ['2027-03-01 15:29:55.250000', { precisionUs: 1 }],
  ['2027-03-01T15:29:55.25', { precisionUs: 10_000 }],
  ['2027-03-01 15:29:55,250', {}],
  ['15:29:55.250', {}],
  ['15:29:55:250000', { precisionUs: 1 }],
  ['03:29:55.250 PM', {}],
  ['3:29:55.250 pm', {}],
  ['03:29:55.250', {}],
  ['2027-03-01 03:29:55.250', {}],
  ['2027-03-01T09:59:55.250Z', {}],
  ['2027-03-01 04:59:55.250000-05:00', { precisionUs: 1 }],
  ['2027-03-01 09:59:55.250000', { isReadAsUtc: true, precisionUs: 1 }],
  ['datetime.datetime(2027, 3, 1, 15, 29, 55, 250000)', { precisionUs: 1 }],
  ['datetime.time(15, 29, 55, 250)', { precisionUs: 1, aheadOfFirstUs: -5_999_750, aheadOfMeanUs: -9_999_750 }],
  ['1803895195.25', { precisionUs: 10_000, mayBeRounded: true }],
  ['1803895195250', { mayBeRounded: true }],
  ['1803895195250000000', { precisionUs: 1, mayBeRounded: true }],
  ['15:29:55', { isWholeSeconds: true, precisionUs: 1e6, aheadOfFirstUs: -6e6, aheadOfMeanUs: -10e6 }],
  ['15:30:5', { isWholeSeconds: true, precisionUs: 1e6, aheadOfFirstUs: 4e6, aheadOfMeanUs: 0 }],
])('reads %s', (text, differences) => {
  const usual = { text, aheadOfFirstUs: -5.75e6, aheadOfMeanUs: -9.75e6, isReadAsUtc: false, isWholeSeconds: false };
  for (const line of [text, `new time: ${text}.`, `time:${text}, ok`, `[${text}]`, `P1:${text}`])
    expect(findPrintedTimes(line, moment, offsets), line).toEqual([
      { ...usual, precisionUs: 1_000, mayBeRounded: false, ...differences },
    ]);
});

it.each([
  '0:00:04.000123',
  '-1 day, 15:29:55.250000',
  '00:00:05',
  '15:29',
  '15:2:7',
  '03:10:12',
  '15:29:55:01',
  '10:15:29:55',
  '0.1803895195',
  '-1803895195.25',
  'id 9876543210',
  '2021-06-01 13:48:42.102021',
  '2027-13-45 15:29:55',
])('leaves %s alone', (text) => expect(findPrintedTimes(text, moment, offsets)).toEqual([]));

it('reads a time of day across midnight, and several in a line', () => {
  const midnight = { atUs: Date.parse('2027-03-01T00:00:00Z') * 1e3, zoneUs: 0 };
  const times = findPrintedTimes('from 23:59:58.0 to 00:00:05.0', midnight, offsets);
  expect(times.map(({ aheadOfMeanUs }) => aheadOfMeanUs)).toEqual([-7e6, 0]);
});
