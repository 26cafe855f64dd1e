import { expect, it } from 'vitest';
import { formatEnd, formatStart, toJson } from '../../../../services/lab/sockets/report.ts';

const programs = Object.entries({ master: 1e6, a: 4e6, b: 10e6 }).map(([name, clockErrorUs]) => ({
  name,
  clockErrorUs,
}));
const setup = { programs, python: { version: '3.9.0' }, delayUs: 100e3, forMs: 12e3 };
const outcome = { endedBy: 'time', exits: [null, 0, null], hasCrash: false, usesTcp: false, lateUs: 2e3 };

it('gives each clock, and what right programs print', () => {
  expect(formatStart(setup).join('\n')).toMatch(/ b +\+10\.000 s +\+9\.000 s +\+5\.000 s\n/);
  const end = formatEnd(setup, outcome).join('\n');
  expect(end).toMatch(/Cristian.*\[0\.000 s from master, -4\.000 s from the mean]/);
  expect(end).toMatch(/Berkeley.*\[\+4\.000 s from master, 0\.000 s from the mean]/);
  expect(end).toContain('master and b after 12 s');
  expect(end).not.toMatch(/TCP|busy/);
});

it('allows for the handshake and for a busy computer', () => {
  const busy = { ...outcome, usesTcp: true, lateUs: 70e3 };
  expect(toJson(setup, busy, []).expected).toMatchObject({ normalErrorUs: 100e3, handshakeErrorUs: 100e3 });
  expect(formatEnd(setup, busy).join('\n')).toMatch(/ 0\.100 s is normal.*TCP.* 0\.100 s.*busy.* 0\.070 s/s);
});
