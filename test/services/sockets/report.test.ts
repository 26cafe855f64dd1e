import { expect, it } from 'vitest';
import { findPrintedTimes } from '../../../services/sockets/printed-times.ts';
import { formatEnd, formatLine, formatStart } from '../../../services/sockets/report.ts';

const programs = Object.entries({ master: 1e6, a: 4e6, b: 10e6 }).map(([name, clockErrorUs]) => ({
  name,
  clockErrorUs,
}));
const setup = { programs, python: { version: '3.9.0' }, delayUs: 100e3, forMs: 12e3, faults: [] };
const outcome = {
  endedBy: 'time',
  exits: [],
  interrupted: ['master', 'b'],
  lastTimes: [],
  lastOtherTimes: [],
  lateUs: 2e3,
};

/** It is 10:00:00.4, so the clocks read 10:00:01.4, 10:00:04.4 and 10:00:10.4. */
const moment = { atUs: Date.parse('2027-03-01T10:00:00.4Z') * 1e3, zoneUs: 0 };
const read = (text) => findPrintedTimes(text, moment, [1e6, 4e6, 10e6]);
const endOf = (printed, facts = {}) =>
  formatEnd(setup, { ...outcome, lastTimes: printed.map((text) => read(text)[0]), ...facts }).join('\n');
const show = (text) => formatLine({ kind: 'output', process: 'a', text, times: read(text) }, setup);

it('begins with each clock, and with the faults by name', () => {
  const start = formatStart({ ...setup, faults: [{ atUs: 5e6, verb: 'kill', process: 2 }] }).join('\n');
  expect(start).toMatch(/ b +\+10\.000 s +\+9\.000 s +\+5\.000 s\n/);
  expect(start).toContain('kill b at 5 s');
});

it('ends with the last times and their spread', () => {
  const end = endOf(['09:59:57.400', '10:00:03.400', '10:00:15.400']);
  expect(end).toContain('master and b after 12 s');
  expect(end).toMatch(/ b +\+5\.000 s +\+14\.000 s +\+10\.000 s +0\.001 s\n/);
  expect(end).toMatch(/ 18\.000 s apart.* 9\.000 s apart/);
  expect(end).toContain('docs/2-clocks.md#read-the-result');
  expect(end).not.toContain('busy');
});

it('compares the spread only with the clocks of the processes that have printed a time', () =>
  expect(endOf(['', '10:00:05.400', '10:00:05.410'])).toMatch(/ 0\.010 s apart.* 6\.000 s apart/));

it.each([
  ['10:00:01', '-0.4 to +0.6 s'],
  ['10:00:01.4', '0.00 to +0.10 s'],
  ['1803895201', '-0.9 to +0.6 s'],
  ['10:00:01.400', '0.000 s'],
])('shows %s as %s', (text, range) => expect(show(text)).toContain(`${text}  [${range} from master`));

it('gives the spread of whole seconds as a range', () => {
  expect(endOf(['10:00:05', '10:00:05'])).toContain(' 0.0 to 1.0 s apart');
  expect(endOf(['10:00:05', '10:00:08.500'])).toContain(' 2.5 to 3.5 s apart');
});

it('names each time of a line that has several', () =>
  expect(show('10:00:04 set to 10:00:01.400').split('\n').slice(1)).toEqual([
    expect.stringContaining('[10:00:04 is +2.6 to +3.6 s from master'),
    expect.stringContaining('[10:00:01.400 is 0.000 s from master'),
  ]));

it('ends in the same words whether or not the times are corrected', () => {
  const wordsOf = (printed) => endOf(printed).match(/[a-z]+/gi);
  expect(wordsOf(['10:00:01.400', '10:00:04.400'])).toEqual(wordsOf(['10:00:05.400', '10:00:05.400']));
});

it('says how to make the clocks equal, unless they are', () => {
  expect(endOf(['10:00:01.400'])).toContain('--offsets "0s,0s,0s"');
  const equal = { ...setup, programs: programs.map(({ name }) => ({ name, clockErrorUs: 0 })) };
  expect(formatEnd(equal, { ...outcome, lastTimes: read('10:00:00.400') }).join()).not.toContain('--offsets');
});

it('says that it has found no time, unless a program has crashed', () => {
  expect(endOf([])).toContain('no time');
  expect(endOf([], { hasCrash: true }).trim().split('\n')).toHaveLength(1);
});

it('reports a busy computer', () => expect(endOf(['10:00:05'], { lateUs: 70e3 })).toMatch(/busy.* 0\.070 s/));
