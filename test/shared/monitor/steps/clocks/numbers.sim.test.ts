/** A student with a calculator gets every number of the clocks' steps. `numbers.swarm.test.ts` has more runs. */
import { expect, it } from 'vitest';
import { explainCorrection } from '../../../../../shared/monitor/steps/clocks/explain.ts';
import { recalculateCorrection } from '../../../../helpers/sim/calculator.ts';
import { clockRun, recalculateRun } from '../../../../helpers/sim/clock-runs.ts';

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
  const text = JSON.stringify(recalculateRun(run).map((one) => explainCorrection(one, run.cast).story));
  expect(subjects.filter((subject) => !text.includes(subject))).toEqual([]);
});

it('fails for a result that the formula does not give, and for a number without a source', () => {
  const run = clockRun([], { clock: 'cristian', size: 3, spanS: 5 });
  const exchange = recalculateRun(run).findLast(({ kind }) => kind === 'exchange');
  const withEvent = (fields) => ({ ...exchange, event: { ...exchange.event, ...fields } });
  expect(() => recalculateCorrection(run, withEvent({ by: exchange.event.by + 10 }))).toThrow();
  const renamed = { ...run, cast: { ...run.cast, nameOf: () => 'node 7' } };
  expect(() => recalculateCorrection(renamed, exchange)).toThrow('has no source');
});
