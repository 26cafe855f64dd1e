/** The clocks of a socket program. Pyodide runs them here, so that the test needs no Python on the machine. */
import { readFileSync } from 'node:fs';
import { loadPyodide, type PyodideAPI } from 'pyodide';
import { beforeAll, expect, it } from 'vitest';

/** More than a day, so that the date changes too. */
const offsetHours = -49;

/** Expressions that read a clock, in seconds. */
const clocks = {
  time: [
    'time.time()',
    'time.time_ns() / 1e9',
    'time.clock_gettime(time.CLOCK_REALTIME)',
    'time.clock_gettime_ns(time.CLOCK_REALTIME) / 1e9',
    'time.mktime(time.localtime())',
    'calendar.timegm(time.gmtime())',
    'parse(time.ctime())',
    'parse(time.asctime())',
    'parse(time.strftime("%c"))',
    'datetime.now().timestamp()',
    'datetime.now(timezone.utc).timestamp()',
    'datetime.utcnow().replace(tzinfo=timezone.utc).timestamp()',
    'datetime.today().timestamp()',
  ],
  monotonic: ['time.monotonic()', 'time.monotonic_ns() / 1e9'],
  perf_counter: ['time.perf_counter()', 'time.perf_counter_ns() / 1e9'],
};

const program = `
import calendar, time, warnings
from datetime import date, datetime, timezone
import lockstep_clock

warnings.simplefilter("ignore", DeprecationWarning)
real = dict(vars(time))
lockstep_clock.install()

def parse(text):
    return time.mktime(time.strptime(text))
`;

let python: PyodideAPI;
beforeAll(async () => {
  python = await loadPyodide({ env: { LOCKSTEP_SOCKETS: JSON.stringify({ offsetUs: offsetHours * 3_600e6 }) } });
  const folder = new URL('../../../services/sockets/python/', import.meta.url);
  for (const name of ['lockstep_clock.py', 'lockstep_link.py'])
    python.FS.writeFile(name, readFileSync(new URL(name, folder)));
  python.runPython(program);
});

it.each(Object.entries(clocks).flatMap(([clock, readings]) => readings.map((reading) => [reading, clock])))(
  '%s has the offset once',
  (reading, clock) => expect(python.runPython(`round((${reading} - real["${clock}"]()) / 3600)`)).toBe(offsetHours),
);

it('the date has the offset', () =>
  expect(python.runPython('datetime.now().date() <= date.today() <= datetime.now().date()')).toBe(true));

it.each([
  ['calendar.timegm(time.gmtime(0))', 0],
  ['parse(time.ctime(1e9))', 1e9],
  ['parse(time.asctime(time.localtime(1e9)))', 1e9],
  ['parse(time.strftime("%c", time.localtime(1e9)))', 1e9],
])('%s keeps the time that the program gives', (reading, seconds) => expect(python.runPython(reading)).toBe(seconds));
