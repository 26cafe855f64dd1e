/** Settings that cannot work together are named with their values. The defaults never conflict. */
import { expect, it } from 'vitest';
import { electionNames } from '../../../shared/algorithms/elections/index.ts';
import { findSettingsConflicts } from '../../../shared/checkers/settings.ts';
import { delaysOf } from '../../../shared/runtime/tuning.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { configOf } from '../../../shared/scenarios/scenario.ts';

function conflictsOf(fields: object): readonly string[] {
  const read = readScenario({ lockstep: 2, name: 'settings', nodes: 3, ...fields });
  const scenario = read.ok ? read.scenario : expect.fail(read.errors.join('\n'));
  const hasElect = scenario.timeline.some(({ verb }) => verb === 'elect');
  const conflicts = findSettingsConflicts({
    ...configOf(scenario, 'member'),
    nodes: scenario.nodes,
    delays: delaysOf(scenario),
    hasElect,
  });
  return conflicts.map(({ part, assumption, sentence }) => `${part}, ${assumption}: ${sentence}`);
}

const elections = [
  ...electionNames,
  { mode: 'safe' },
  { mode: 'safe', detector: { every: '10s' } },
  { answerWithin: '1h' },
];
const nodes = { a: {}, b: {}, c: {}, phone: { role: 'device' }, ledger: { role: 'ledger' } };

it.each([
  'none',
  '39ms',
  '81ms',
  '900ms',
  '1min',
  'uniform:100ms:400ms',
  'uniform:0s:9s',
  'normal:0s:1s',
  'exponential:200ms',
  'pareto:50ms:1.5',
])('the defaults have no conflict with the delay %s', (delay) => {
  const tuning = { cristian: { samples: 30 } };
  expect(
    elections.flatMap((election) =>
      conflictsOf({ nodes, delay, election, tuning, mutex: { algorithm: 'central-lease', hold: '5s' } }),
    ),
  ).toEqual([]);
});

const manual = { mode: 'safe', begins: 'manual' };

it.each([
  [
    { election: { answerWithin: '100ms' }, delay: '900ms' },
    'election, bounded-delay: election.answerWithin is 100ms, but a round trip can take 1.8s with the delay constant:900ms',
  ],
  [
    { election: { algorithm: 'ring', answerWithin: '5ms' } },
    'answerWithin is 5ms, but one hop on the ring can take 8ms with the delay uniform:2ms:8ms',
  ],
  [
    { election: { coordinatorWithin: '110ms' } },
    'coordinatorWithin is 110ms, but answerWithin (100ms) and a round trip can take 116ms',
  ],
  [
    { election: { mode: 'safe', lease: '1s', detector: { every: '1s' } } },
    'election.lease is 1s, but its first renewal, after election.detector.every (1s)',
  ],
  [
    { election: { detector: { every: '100ms' } }, delay: 'uniform:0s:500ms' },
    'accurate-detector: election.detector.every is 100ms and missed is 3',
  ],
  [
    { election: { detector: { every: '100ms' } }, delay: '2s' },
    'a new node is suspected after 1.2s, but its first heartbeat can take 2.1s',
  ],
  [
    { mutex: { algorithm: 'central-lease', lease: '100ms' }, delay: '30ms' },
    'unexpired-lease: mutex.lease is 100ms and mutex.hold is up to 200ms',
  ],
  [{ mutex: { algorithm: 'central-lease', lease: '-1s' } }, 'mutex.lease is -1s, so every lease expires at once'],
  [
    { clock: 'cristian', tuning: { cristian: { acceptWithin: '5ms' } } },
    'acceptWithin is 5ms, but a typical round trip takes 10ms',
  ],
  [{ nodes, tuning: { cristian: { answerWithin: 0 } } }, 'clock, bounded-delay: tuning.cristian.answerWithin is 0s'],
  [
    { clock: 'cristian', tuning: { cristian: { period: '400ms' } }, delay: '30ms' },
    'period is 400ms and samples is 8, so a reply has 50ms',
  ],
  [
    { clock: 'cristian', tuning: { cristian: { leastDelay: '3ms' } } },
    'least-delay: tuning.cristian.leastDelay is 3ms, but a message can take as little as 2ms',
  ],
  [
    { tuning: { berkeley: { gather: '50ms' } }, links: ['delay kmc constant:40ms'] },
    'gather is 50ms, but a typical round trip takes 80ms with the delay constant:40ms',
  ],
  [
    { nodes: 2, tuning: { berkeley: { average: 'median' } } },
    'average is median, which needs 3 members, but the cluster has 2',
  ],
  [{ tuning: { berkeley: { gamma: 0 } } }, 'agreeing-clocks: tuning.berkeley.gamma is 0s'],
])('names the conflict in %j', (fields, sentence) => {
  expect(conflictsOf(fields)).toEqual([expect.stringContaining(sentence)]);
});

it('names every part that waits in vain for a leader', () => {
  const partsOf = (mutex: string) => conflictsOf({ election: manual, mutex }).map((conflict) => conflict.split(',')[0]);
  expect(partsOf('central')).toEqual(['election', 'clock', 'mutex']);
  expect(partsOf('lamport')).toEqual(['election', 'clock']);
});

it.each([
  ['an elect command', { election: manual, mutex: 'central', timeline: ['1s elect'] }],
  ['a lease that is renewed in time', { mutex: { algorithm: 'central-lease', hold: '3s' } }],
  ['a lease that needs no renewal', { mutex: { algorithm: 'central-lease', lease: '300ms' }, delay: '200ms' }],
  ['a lease that classic mode does not use', { election: { lease: '1ms' } }],
  ['the settings of an algorithm that does not run', { tuning: { cristian: { answerWithin: 0 } } }],
  ['a single member', { nodes: 1, election: { answerWithin: '1us' } }],
])('finds no conflict with %s', (_, fields) => {
  expect(conflictsOf(fields)).toEqual([]);
});
