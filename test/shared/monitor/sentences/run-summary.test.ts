import { expect, it } from 'vitest';
import { Journal } from '../../../../shared/monitor/facts/journal.ts';
import { describeRun, summariseRun } from '../../../../shared/monitor/sentences/run-summary.ts';

const nodes = [
  { id: 1, name: 'kmc', role: 'member' },
  { id: 2, name: 'mit', role: 'member' },
  { id: 3, name: 'ledger', role: 'ledger' },
];
const setup = { number: 0, clock: 'berkeley', election: 'bully', mode: 'classic', mutex: null };

/** Each change is `[seconds, kind, details]`. */
function summarise(changes, last = setup) {
  const journal = new Journal();
  for (const [id, [s, kind, details]] of [[0, 'started', { nodes: [1, 2, 3] }], ...changes].entries())
    journal.putChange({ id, kind, fromUs: s * 1e6, nodes: [2], events: [{ trueUs: s * 1e6 }], ...details });
  return summariseRun({ journal, nodes, setup: last });
}

const given = (verb, ...args) => ({ commands: [{ verb, args }] });

it('gives the members, the algorithms and the first two faults', () => {
  const summary = summarise([
    [20, 'crashed'],
    [21, 'restarted'],
    [22, 'paused', { nodes: [1] }],
    [23, 'partitioned'],
  ]);
  expect(describeRun({ ...summary, lengthUs: 61.4e6 }, 'today')).toMatch(
    /^today.*1 min 1 s.*2 members.*Berkeley, Bully.*mit crashed.*kmc was paused.*…$/,
  );
});

it('names each algorithm that ran, in order', () => {
  const ring = { ...setup, election: 'ring' };
  const switches = [setup, ring].map((before, i) => [20 + i, 'switched', { before }]);
  expect(summarise(switches, { ...ring, mutex: 'raymond' })).toMatchObject({
    algorithms: ['Berkeley', expect.stringMatching(/^Bully then Ring/), 'Raymond'],
    faultCount: 0,
  });
});

it.each([
  ['the end of the cluster', 0, [20, 'stopped']],
  ['a command to stop', 1, [20, 'stopped', given('stop')]],
  ['a busy machine', 0, [20, 'stalled']],
  ['a command to stall', 1, [20, 'stalled', given('stall')]],
  ['a slow start', 0, [2, 'unreachable'], [4, 'resumed']],
  ['a later silence', 1, [20, 'unreachable'], [24, 'resumed']],
  ['a request for the lock', 0, [20, 'command', given('enter', 'mit')]],
  ['a slow node', 1, [20, 'command', given('slow', 'mit', '5')], [24, 'command', given('slow', 'mit', '1')]],
])('counts %s as %i faults', (_, count, ...changes) => {
  expect(summarise(changes).faultCount).toBe(count);
});
