/** The default output of `run` and `replay`. The chapters show more examples. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';

function run(body, ...flags) {
  const path = join(temporaryFolder(), 'a.yaml');
  writeFileSync(path, `lockstep: 2\nname: a\nnodes: 3\nelection: bully\n${body}`);
  return lockstep('run', path, ...flags);
}

it('tells what happened, then the violations of now and of earlier, then each expectation', async () => {
  const { out, code } = await run(`
span: 12s
mutex: { algorithm: central-lease, think: 'off', hold: 400ms }
timeline: [3s enter kmc, 3.2s pause kmc --for 4s, 3.5s enter mit, '8s partition kmc/mit,tapmi']
expect: { leader: kmc, verdicts: { mutex.exclusion: expected-violation } }`);
  const inOrder = [
    '3.200 s  kmc is paused, for 4 s',
    '7.200 s  kmc resumes',
    '8.000 s  kmc is cut off from mit and tapmi\n',
    'kmc becomes the leader',
    'Does not hold at the end (expected-violation):',
    'election.one-leader',
    'Violated earlier (expected-violation):',
    'mutex.exclusion',
    'NOT MET  all members follow kmc',
    'met  the verdict on mutex.exclusion is expected-violation',
    'NOT MET  election.one-leader was expected to end as holds',
    'other invariants hold',
  ];
  let position = 0;
  for (const text of inOrder) {
    position = out.indexOf(text, position);
    expect(position, `${text} in\n${out}`).toBeGreaterThan(0);
  }
  expect(code).toBe(1);
});

it('counts the steps and the entries that do not fit', async () => {
  const timeline = Array.from({ length: 30 }, (_, i) => `${i + 2}s kill kmc --for 500ms`);
  const { out } = await run(`span: 33s\nmutex: central-lease\ntimeline: [${timeline}]`);
  expect(out.trimEnd().split('\n').length, out).toBeLessThanOrEqual(25);
  expect(out).toMatch(/2\.000 s {2}kmc crashes\n.*and \d\d more steps\n +nodes enter the critical section \d+ times/s);
});

it('says that a switch found no leader', async () => {
  const body = 'span: 8s\nmutex: central\ntimeline: [5s kill tapmi, 5.2s switch --mutex lamport]';
  const line = 'At 5.2 s nothing was switched: there is no leader';
  expect((await run(body)).out).toContain(line);
  expect((await run(body, '--transcript')).out).toContain(line);
  expect(JSON.parse((await run(body, '--json')).out).declinedSwitches).toMatchObject([{ atUs: 5_200_000 }]);
});

it('tells the same in a replay', async () => {
  const history = join(temporaryFolder(), 'run.jsonl');
  const ran = await lockstep('run', 'holder-paused', '--history', history);
  expect(`Ran in the simulator, seed 1\n${(await lockstep('replay', history)).out}`).toBe(ran.out);
});

it('says which clock is still far at the end, and how long it needs', async () =>
  expect((await run('span: 16s\ntimeline: [10s step tapmi 2s]')).out).toMatch(
    /tapmi is still .* will take another\s+3\d(\.\d)? s/,
  ));

it('shows the clocks at the end of the span, also if a slew continues after the last event', async () => {
  const { out } = await lockstep('run', 'majority-gate');
  // From 8.5 s to 9 s, master runs 5 % fast: 1 ms + 25 ms.
  expect(out).toMatch(/kmc +\+500\.0 ms .* \+474\.0 ms\n.*\n +master +\+26\.00 ms/);
  expect(out).toContain("master is still 474 ms from the group's time");
});

it('tells a refused Berkeley round, but not its repetitions', async () => {
  // The step makes this a scenario about clocks.
  const { out } = await run('span: 20s\ntimeline: [5s step kmc 1ms, 6s kill kmc, 6s kill mit]');
  expect(out.match(/tapmi corrects no clock, because no peer answered/g), out).toHaveLength(1);
});

const killedHolder = (mutex, ...more) =>
  run(`span: 8s\nmutex: { ${mutex}, hold: 400ms }\ntimeline: [3s enter kmc, 3.1s enter mit, 3.2s kill kmc, ${more}]`);

it('says who waits for a crashed holder, and what ends the wait', async () => {
  const { out } = await killedHolder("algorithm: central, think: 'off'");
  expect(out).toContain('3.200 s  tapmi must wait for RELEASE from kmc');
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /At the end: tapmi is waiting for RELEASE from kmc, which is down\. mit is waiting for GRANT from tapmi\..* only when kmc restarts/,
  );
});

it.each([
  ['block', 'it has restarted'],
  ['suspect', 'it seems to be down'],
])('gives the reason why a coordinator with onCrash: %s takes the lock back', async (onCrash, reason) => {
  const { out } = await killedHolder(`algorithm: central, think: 'off', onCrash: ${onCrash}`, '6s restart kmc');
  expect(out).toContain(`tapmi takes the lock back from kmc: ${reason}`);
  expect(out).not.toContain('At the end');
});

it('keeps the order of requests, and joins only those of the same time', async () => {
  const { out } = await run(`
span: 6s
mutex: { algorithm: central, think: 'off', hold: 300ms }
delay: 10ms
timeline: [3s enter mit, 3.1s enter kmc, 3.2s enter tapmi, 5s enter mit, 5s enter kmc]`);
  expect(out.match(/\d\.\d+ s .*requests? the lock|3\.0.*enters/g)).toEqual([
    '3.000 s  mit requests the lock',
    '3.020 s  mit enters',
    '3.100 s  kmc requests the lock',
    '3.200 s  tapmi requests the lock',
    '5.000 s  kmc and mit request the lock',
  ]);
});
