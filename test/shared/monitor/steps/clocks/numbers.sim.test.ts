/** A student with a calculator gets every number of the clocks' steps. `numbers.swarm.test.ts` has more runs. */
import { expect, it } from 'vitest';
import { explainCorrection } from '../../../../../shared/monitor/steps/clocks/explain.ts';
import { recalculateCorrection } from '../../../../helpers/sim/calculator.ts';
import { clockRun, recalculateRun } from '../../../../helpers/sim/clock-runs.ts';
import { plain } from '../../../../helpers/sim/stories.ts';

const slow = '2s delay kmc:master constant:30ms';

it.each([
  [
    'berkeley',
    {},
    [slow, '4s step master 200ms', '8s kill master 2s'],
    ['gives kmc’s offset', 'gives its adjustment', 'misses a bar', 'group’s time = median'],
  ],
  [
    'cristian',
    { cristian: { discipline: 'offset' }, servers: 'all' },
    [slow, '3s partition mit/kmc,tapmi,sols,master', '4s heal', '6s step master 400ms', '10s kill master 1s'],
    ['new time server', 'unfinished slew', 'Marzullo'],
  ],
])('%s with %j after %j', (clock, tuning, edits, subjects) => {
  const run = clockRun(edits, { clock, tuning, spanS: 14 });
  const text = JSON.stringify(recalculateRun(run).map((one) => explainCorrection(one, run.nodeLabels).story));
  expect(subjects.filter((subject) => !text.includes(subject))).toEqual([]);
});

const storiesOf = (run) =>
  recalculateRun(run).map((one) => ({
    ...one,
    text: plain(JSON.stringify(explainCorrection(one, run.nodeLabels).story)),
  }));

it.each([1, 2])('gives every round of the default cluster by the formulas of the textbook, with seed %i', (seed) => {
  const edits = ['7s delay kmc:master exponential:40ms', '12s delay mit:master constant:300ms', '22s step sols 400ms'];
  const run = clockRun(edits, { clock: 'berkeley', drifts: 'large', seed, spanS: 35 });
  const rounds = storiesOf(run).filter(({ kind }) => kind === 'round');
  expect(rounds).toHaveLength(run.history.filter(({ kind }) => kind === 'berkeley.round-finished').length);
  for (const { text, answers, clocks } of rounds) {
    expect(text).toContain('reported time + RTT / 2 − own time');
    // An answer is kept only if the clock has moved by exactly the average minus its offset.
    expect(answers.map(({ kind }) => kind)).toEqual(clocks.map(() => 'berkeley.adjusted'));
  }
  expect(rounds.map(({ text }) => text).join()).toMatch(
    /polls kmc \d times.*no usable REPORT from mit.*leaves out sols/,
  );
});

it.each([1, 2])('gives every reading of the default cluster by its formula, with seed %i', (seed) => {
  const run = clockRun(['7s delay kmc:master exponential:80ms'], {
    clock: 'cristian',
    drifts: 'large',
    seed,
    spanS: 25,
  });
  const readings = storiesOf(run);
  for (const { event, sample, text } of readings.filter((one) => !one.text.includes('unfinished slew')))
    expect(Math.abs(sample.server + sample.roundTrip / 2 - sample.clockUs - event.by), text).toBeLessThanOrEqual(20);
  expect(readings).toHaveLength(run.history.filter(({ kind }) => kind === 'cristian.compared').length);
  expect(readings.filter(({ text }) => !text.includes('adjusted its clock') || text.includes('does not rely'))).toEqual(
    [],
  );
});

it('fails for a result that the formula does not give, and for a number without a source', () => {
  const run = clockRun([], { clock: 'cristian', size: 3, spanS: 5 });
  const exchange = recalculateRun(run).findLast(({ kind }) => kind === 'exchange');
  const withEvent = (fields) => ({ ...exchange, event: { ...exchange.event, ...fields } });
  expect(() => recalculateCorrection(run, withEvent({ by: exchange.event.by + 10 }))).toThrow();
  const renamed = { ...run, nodeLabels: { ...run.nodeLabels, nameOf: () => 'node 7' } };
  expect(() => recalculateCorrection(renamed, exchange)).toThrow('has no source');
});
