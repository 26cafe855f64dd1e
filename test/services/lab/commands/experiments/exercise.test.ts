/** `lockstep exercise` and `lockstep scenarios NAME` on the command line. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { flagsOf } from '../../../../../shared/teaching/exercises/fields.ts';
import { calculations, exercises } from '../../../../../shared/teaching/exercises/index.ts';
import { lockstep, temporaryFolder } from '../../../../helpers/run-command.ts';

it.each([
  'cristian',
  'cristian --t0 5:08:15.100 --t1 5:08:15.900 --server-time 5:09:25.300',
  'berkeley --clocks 3:00,3:25,2:50,9:10 --limit 1h',
  'bully --nodes 0-7 --down 7 --initiator 4',
  'ring --order 0-7 --down 7 --initiator 2,5',
  'ring --algorithm chang-roberts --order 1-8 --initiator 1',
  'mutex --nodes 0-2 --requests 0=8,2=12',
  'drift',
  'ntp',
  'logical --compare a,h',
])('%s prints the lines, the arithmetic and a remark', async (command) => {
  const text = await lockstep('exercise', ...command.split(' '));
  const { remarks, lines, working, difference } = JSON.parse(
    (await lockstep('exercise', ...command.split(' '), '--json')).out,
  );
  const first = remarks.length === 0 ? [] : [...remarks.map(({ option, text }) => `--${option}: ${text}`), ''];
  expect(text).toEqual({
    code: 0,
    err: '',
    out: `${[...first, ...lines, '', ...working, '', difference].join('\n')}\n`,
  });
});

it('takes a table row by row', async () => {
  const rows = '--round-trip 22ms --server-time 3:00:01 --server-time 3:00:05 --round-trip 20ms';
  const { out } = await lockstep('exercise', 'cristian', ...rows.split(' '), '--json');
  expect(JSON.parse(out).result).toMatchObject({ exchange: 2, newTime: '3:00:05.010' });
});

it('takes exchanges, processes, messages and comparisons one by one', async () => {
  const ntp = await lockstep('exercise', 'ntp', '--times', '0,5,6,9', '--times', '10,14,15,13', '--json');
  expect(JSON.parse(ntp.out)).toMatchObject({ runtime: null, result: { exchange: 2 } });
  const flags = '--events P:a,b --events Q:c,d --messages a>d --messages c>b --compare a,d --compare b,d --json';
  const { result } = JSON.parse((await lockstep('exercise', 'logical', ...flags.split(' '))).out);
  expect(result.comparisons.map(({ relation }) => relation)).toEqual(['before', 'concurrent']);
});

it.each([
  ['drift', 'synchronised every 10 s'],
  ['ntp', 'T2 = 9:00:02.130'],
  ['logical', 'h: 5 (2,3,2)'],
])('writes the report of %s, with a diagram', async (name, label) => {
  const path = join(temporaryFolder(), 'report.html');
  expect(await lockstep('exercise', name, '--report', path)).toMatchObject({ code: 0, err: '' });
  const html = readFileSync(path, 'utf8');
  expect(/<svg.*<\/svg>/s.exec(html)[0]).toContain(label);
  expect(html).toContain('Calculated with Lockstep');
  expect(html).not.toMatch(/NaN|undefined|Infinity/);
});

it('lists the exercises', async () => {
  const { exercises } = JSON.parse((await lockstep('exercise', '--json')).out);
  expect(exercises.map(({ name }) => name)).toEqual([
    'cristian',
    'berkeley',
    'bully',
    'ring',
    'mutex',
    'drift',
    'ntp',
    'logical',
  ]);
  const { out } = await lockstep('exercise');
  for (const { example } of exercises) expect(out).toContain(example);
});

it('writes a report with the command that repeats it', async () => {
  const path = join(temporaryFolder(), 'ring.html');
  expect(await lockstep('exercise', 'Ring', '--down', '7', '--report', path)).toEqual({
    code: 0,
    out: expect.stringContaining(`\nWrote ${path}. `),
    err: '',
  });
  expect(readFileSync(path, 'utf8')).toContain(
    'npx lockstep exercise ring --order &#34;1,2,3,4,5,6,7,8&#34; --down 7 --initiator 5',
  );
});

it.each(['r.pdf', 'r.PDF', 'r.docx', 'r.html.txt', 'r.svg'])('does not write HTML into %s', async (name) => {
  const path = join(temporaryFolder(), name);
  for (const program of [[], ['--program', 'true']])
    expect(await lockstep('exercise', 'bully', '--report', path, ...program)).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(`name the file ${path.replace(/\.\w+$/, '.html')}`),
    });
  expect(existsSync(path)).toBe(false);
});

it.each(['r.HTM', 'report', 'lab-1.2'])('writes a report with the name %s', async (name) => {
  const path = join(temporaryFolder(), name);
  await lockstep('exercise', 'ring', '--report', path);
  expect(readFileSync(path, 'utf8')).toContain('<h1>');
});

it.each([
  ['bully --initiator 10', /^--initiator: process 10 is down/],
  [
    'ring --round-trip 5ms',
    /^--round-trip is for cristian and berkeley: ring takes --nodes, --order, --down, --initiator/,
  ],
  ['berkeley --clocks 3:00 PM,3:25 PM', /^PM belongs to no flag, because a space ends a value/],
  ['cristian --server-time 3:00 --round-trip 20 ms', /^ms belongs to no flag/],
  ['mutex --requests 1=8,2=3 --program true', /cannot be given timestamps: use --requests "1,2"/],
  ['ntp --on processes', /^ntp only calculates, and runs no nodes: leave out --on/],
  ['logical --program true', /leave out --program/],
  ['logical --events P1: a b', /^a belongs to no flag.*in quotes/],
  ['logical --messages b>z', /^--messages: there is no event "z"/],
  ['ntp --t1 3:00', /^--t1 is for cristian: ntp takes --times/],
  ['ntp --t1 10 --t2 46 --t3 48 --t4 24', /'--t2'\nntp takes --times "T1=.*\n$/],
  ['ntp --tims 1', /Did you mean --times/],
  ['cristian --server-time 2021-06-01 13:48:42 --round-trip 2ms', /^13:48:42 belongs to no flag.*in quotes/],
  ['--min-delay 5ms', /^--min-delay needs an exercise/],
  ['buly', /Did you mean bully/],
  ['--nodes 5', /needs an exercise/],
])('refuses %s, and writes no report', async (text, error) => {
  const path = join(temporaryFolder(), 'report.html');
  expect(await lockstep('exercise', ...text.split(' '), '--report', path)).toEqual({
    code: 2,
    out: '',
    err: expect.stringMatching(error),
  });
  expect(existsSync(path)).toBe(false);
});

it.each(Object.entries({ ...exercises, ...calculations }))('%s refuses 100,000 digits in any flag', async (name) => {
  for (const flag of flagsOf[name])
    expect(await lockstep('exercise', name, `--${flag}`, `1,2,3,${'9'.repeat(100_000)}`)).toEqual({
      code: 2,
      out: '',
      err: expect.stringMatching(`^--${flag}: .{0,60} 100000 characters, expected at most 200`),
    });
});

it('prints a scenario to edit, whose run then says what has changed', async () => {
  const path = join(temporaryFolder(), 'mine.yaml');
  writeFileSync(path, (await lockstep('scenarios', 'ring-8-crashed')).out.replace('kill p8', 'kill p7'));
  const { code, out } = await lockstep('run', path, '--json');
  expect(code).toBe(1);
  expect(JSON.parse(out).expectations).toEqual([
    { says: 'all members follow p7 at the end', met: false, instead: 'all running members follow p8' },
    { says: '14 election messages are delivered', met: true },
  ]);
});
