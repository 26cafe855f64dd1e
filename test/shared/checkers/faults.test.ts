/** Tests which faults explain a false suspicion or disturb a cluster, and for how long. */
import { expect, it } from 'vitest';
import { Dispatcher } from '../../../shared/checkers/dispatcher.ts';
import { checkerOf } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

const scenarioWith = (fields: object) => scenarioOf({ nodes: 3, election: 'bully', span: '20s', ...fields });
function faultsOf(fields: object, from = 0) {
  const { faults, cluster } = new Dispatcher({ ...scenarioWith(fields), from });
  for (const { id, name } of scenarioWith(fields).nodes) cluster.setName(id, name);
  return faults;
}
const instant = (s: number) => ({ since: s * 1e6, at: s * 1e6 });
/** The different results of a search at each half second. */
const sample = (find) => [
  ...new Set(
    Array.from({ length: 20 }, (_, i) => find(instant(i / 2)) ?? [])
      .flat()
      .map(({ assumption, of, from, until }) => `${assumption} [${of}] ${from / 1e6}-${until / 1e6}`),
  ),
];

it.each([
  [{}, []],
  [{ loss: 0.5 }, ['no-loss [] 0-Infinity']],
  [{ loss: 0.01 }, ['no-loss [] 0-Infinity']],
  [{ delay: 'constant:5s' }, ['bounded-delay [] 0-Infinity']],
  [{ timeline: ['1s pause mit', '2s resume kmc', '3s resume mit'] }, ['no-long-pause [2] 1-3']],
  [{ timeline: ['1s pause mit', '2s kill mit'] }, ['no-long-pause [2] 1-2']],
  [{ timeline: ['1s pause mit --for 4s'] }, ['no-long-pause [2] 1-5']],
  [{ timeline: ['1s pause tapmi', '1s partition mit / tapmi'] }, []],
  [{ timeline: ['1s slow mit 20', '3s slow mit 1'] }, ['no-long-pause [2] 1-3']],
  [{ timeline: ['1s partition kmc / mit', '2s heal'] }, ['no-loss [2,1] 1-2']],
  [
    { timeline: ['1s pause mit', '2s resume mit', '3s pause mit', '4s resume mit', '5s pause mit'] },
    ['no-long-pause [2] 1-2', 'no-long-pause [2] 3-4', 'no-long-pause [2] 5-Infinity'],
  ],
  [{ timeline: ['1s stall mit 9s', '2s resume mit', '3s kill mit'] }, ['no-long-pause [2] 1-3']],
  [{ timeline: ['1s kill mit --for 2s', '2s pause mit'] }, []],
  [{ timeline: ['1s heal', '2s partition kmc / mit', '3s heal', '4s heal'] }, ['no-loss [2,1] 2-3']],
  [{ links: ['duplicate all 0.5', 'delay all constant:50ms', 'lose all 1 message=berkeley.poll'] }, []],
])('finds what holds up the heartbeats from mit to kmc in %j', (fields, expected) => {
  const faults = faultsOf(fields);
  expect(sample((period) => faults.findSilenceCause(period, 2, 1))).toEqual(expected);
});

it.each([
  [{ loss: 0.1, delay: 'constant:900ms', timeline: ['1s duplicate all 0.5', '1s delay all constant:5ms'] }, undefined],
  [{ loss: 0.5 }, 'every link loses 50 % of its messages'],
  [{ timeline: ['1s delay kmc:mit constant:50ms'] }, 'the link from kmc to mit delays messages by up to 50 ms'],
  [{ timeline: ['1s lose all 1 message=bully.ok'] }, 'every link loses 100 % of its OK messages'],
  [{ timeline: ['1s lose all 1 message=berkeley.poll', '1s pause tapmi'] }, undefined],
])('finds what disturbs the election of kmc and mit in %j', (fields, description) => {
  expect(
    faultsOf(fields)
      .findDisturbance(instant(2), [1, 2], (kind) => kind.startsWith('bully'))
      ?.description.toString(),
  ).toBe(description);
});

it('counts time from the start of the run', () => {
  expect(faultsOf({ timeline: ['1s pause mit --for 1s'] }, 5e6).findSilenceCause(instant(6), 2, 1)).toMatchObject({
    from: 6e6,
    until: 7e6,
  });
});

it('finds no cut at the start of a run, and a recorded cut in either direction', () => {
  const faults = faultsOf({});
  expect(faults.findCut(instant(1), [1], [2])).toBeUndefined();
  faults.on['link.shaped']({ node: 2, verb: 'partition', to: [1], lasts: null, trueUs: 0 }, 2, 0);
  expect(faults.findSilenceCause(instant(1), 1, 2)).toBeUndefined();
  expect(faults.findCut(instant(1), [1], [2])?.description.toString()).toBe('the link from mit to kmc was cut');
});

it.each([
  [['1s pause mit'], 'at-risk'],
  [['1s pause mit --for 2s'], 'bug'],
  [['1s pause kmc'], 'bug'],
  [[], 'bug'],
])('checks a lasting suspicion of mit with the timeline %j: %s', (timeline, verdict) => {
  const checker = checkerOf(scenarioWith({ timeline }));
  for (const event of runScenario(scenarioWith({ timeline: ['1s pause mit'] })).history) checker.observe(event);
  expect(checker.verdicts().find(({ rule }) => rule === 'detector.suspicions')).toMatchObject({ verdict });
});

it('names a fault that is still active before a later one that has ended', () => {
  const faults = faultsOf({ timeline: ['1s partition kmc / mit', '2s pause kmc 1s'] });
  expect(faults.findDisturbance({ since: 0, at: 5e6 }, [1, 2], () => true)?.description.toString()).toMatch(/was cut$/);
});

it.each([
  { second: 'another run that shares the checker', incarnation: 1, seq: 1, found: undefined },
  { second: 'a new incarnation', incarnation: 2, seq: 1, found: 'kmc restarted' },
  {
    second: 'a node that the console sees again',
    incarnation: 1,
    seq: 0,
    found: expect.stringContaining('lost track'),
  },
])('tells a restart from a second start: $second', ({ incarnation, seq, found }) => {
  const dispatcher = new Dispatcher(scenarioWith({}));
  const first = { kind: 'node.started', node: 1, name: 'kmc', role: 'member', incarnation: 1, seq: 1, trueUs: 0 };
  for (const start of [first, { ...first, incarnation, seq }]) dispatcher.observe(start);
  expect(dispatcher.faults.findDisturbance(instant(0), [1], () => false)?.description.toString()).toEqual(found);
});

it.each([
  ['no-crash', [2], ['stable-membership [2]']],
  ['no-restart', [1], []],
  ['stable-membership', [2], ['stable-membership [2]']],
  ['no-long-pause', [2], ['no-long-pause [2]']],
  ['no-loss', [1, 3], ['no-loss [1,3]']],
  ['no-loss', [1, 2], []],
  ['no-loss', [], []],
  ['accurate-detector', [3, 1], ['no-loss [1,3]', 'no-long-pause [3]']],
  ['accurate-detector', [1, 2], ['stable-membership [2]']],
  ['all-permissions', [2, 1], ['bounded-delay [1,2]']],
  ['all-permissions', [3], []],
  ['bounded-delay', [1, 2], ['bounded-delay [1,2]', 'stable-membership [2]']],
  ['one-coordinator', [1, 3], ['no-loss [1,3]', 'no-long-pause [3]']],
  ...['stable-leader', 'unexpired-lease'].map((one) => [
    one,
    [1],
    ['no-loss [1,3]', 'no-long-pause [3]', 'bounded-delay [1,2]', 'stable-membership [2]'],
  ]),
  ['unique-ids', [2], []],
])('traces %s of the nodes %j back to the faults of that time', (assumption, of, expected) => {
  const broken = { assumption, of, from: 10e6, until: 11e6 };
  const found = recordedFaults()
    .listBehind(broken, 19e6)
    .map((one) => `${one.assumption} [${one.of}]`);
  expect(new Set(found)).toEqual(new Set(expected));
});

let recorded;
function recordedFaults() {
  if (recorded !== undefined) return recorded;
  const timeline = [
    '1s pause kmc 1s',
    '8s lose kmc>tapmi 0.9',
    '8s delay kmc>mit constant:2s',
    '9s pause tapmi 900ms',
    '10s kill mit',
    '11s switch election=ring',
    '15s kill kmc',
  ];
  const scenario = scenarioWith({ timeline });
  const dispatcher = new Dispatcher(scenario);
  for (const event of runScenario(scenario).history) dispatcher.observe(event);
  recorded = dispatcher.faults;
  return recorded;
}

it('lists a bad link of the scenario as a fault, unless it loses only messages that are not needed', () => {
  const faults = faultsOf({ links: ['lose all 1 message=berkeley.poll'] });
  const count = (isNeeded) => faults.listDisturbances(instant(0), [1, 2], () => isNeeded).length;
  expect([true, false].map(count)).toEqual([1, 0]);
});
