/** A verdict names the fault that led to the violation. If several can have done so, it lists them all. */

import { expect, it } from 'vitest';
import { causesOf, nameCauses } from '../../../shared/checkers/verdict.ts';
import { parseDelay } from '../../../shared/runtime/faults/delay.ts';
import { checkRun, verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { measureElection } from '../../helpers/sim/measure.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

const verdictOn = (rule, fields) => verdictsOf(runScenario(scenarioOf(fields))).find((found) => found.rule === rule);
const findUnexpected = (fields) => checkRun(runScenario(scenarioOf(fields))).unexpected;

const leasedSides = (timeline) => ({
  election: 'bully',
  mutex: { algorithm: 'central-lease', hold: '4s' },
  timeline: ['5s partition kmc,mit,tapmi/sols,master', ...timeline, '7.5s enter mit'],
  span: '10s',
});

it.each([
  [
    'two leaders, not the lease that one of them renews for itself',
    'mutex.exclusion',
    leasedSides(['4.5s enter master']),
    /both leader/,
  ],
  [
    'two leaders, not the frozen clock of a holder',
    'mutex.exclusion',
    leasedSides(['4.5s enter sols', '6s freeze sols']),
    /both leader/,
  ],
  [
    'the lease of a holder that was cut off, not the two leaders',
    'mutex.exclusion',
    leasedSides(['4.5s enter kmc']),
    /^kmc .* lease expired/,
  ],
  [
    'a long outage, not the switch that the node learns of when it is back',
    'mutex.progress',
    {
      nodes: 6,
      mutex: { algorithm: 'ricart-agrawala', hold: '1s' },
      timeline: ['4s switch --discipline regression', '5.3s kill tapmi --for 20s'],
      span: '40s',
    },
    /^tapmi (?:is down|restarted after it was down for 20 s)/,
  ],
  [
    'a grant that was held back, not the lease that expired because of it',
    'mutex.exclusion',
    {
      mutex: { algorithm: 'central-lease', hold: '200ms' },
      timeline: ['5s hold master:kmc 1050ms', '5s enter kmc', '5.1s enter mit'],
      span: '10s',
    },
    /GRANT from master to kmc took 1\.05 s/,
  ],
  [
    'the suspicion between the two holders, not one of a third node',
    'mutex.exclusion',
    {
      election: 'bully',
      mutex: { algorithm: 'suzuki-kasami', hold: '3s' },
      timeline: ['5s enter master', '5.5s partition kmc/mit/tapmi,sols,master --for 6s', '5.6s enter kmc'],
      span: '20s',
    },
    /^kmc suspected master/,
  ],
  [
    'the suspicion that made the second leader, not the opposite one, which lasted longer',
    'election.one-leader',
    {
      nodes: 3,
      election: 'bully',
      timeline: [
        '3s partition tapmi:kmc,mit --for 8s',
        '3s partition mit:tapmi --for 10s',
        '3s partition kmc:tapmi --for 9s',
      ],
      span: '15s',
    },
    /^mit suspected tapmi/,
  ],
])('names %s', (_, rule, fields, cause) =>
  expect(verdictOn(rule, fields)).toMatchObject({
    verdict: 'expected-violation',
    cause: { description: expect.stringMatching(cause) },
  }),
);

it.each(['ring', 'bully'])(
  'gives a lost %s message as evidence of a configured loss, which no event records',
  (algorithm) => {
    const experiment = {
      algorithm,
      mode: 'classic',
      nodes: 5,
      down: [5],
      initiators: [1],
      loss: 0.3,
      // The run ends before heartbeats have repaired the loss.
      config: { answerWithin: 30_000, coordinatorWithin: 60_000 },
      runs: 1,
      seed: 1,
    };
    const { verdicts } = measureElection({ ...experiment, delay: parseDelay('constant:10ms') });
    expect(verdicts.find(({ rule }) => rule === 'election.agreement')).toMatchObject({
      cause: { description: 'every link loses 30 % of its messages' },
      evidence: [{ kind: 'message.dropped' }],
    });
  },
);

it('gives the kind, the nodes and the amounts of a finding and of its cause as data', () => {
  const found = verdictOn('mutex.exclusion', {
    mutex: { algorithm: 'central-lease', hold: '200ms' },
    timeline: ['5s hold master:kmc 1050ms', '5s enter kmc', '5.1s enter mit'],
    span: '10s',
  });
  const sent = JSON.parse(JSON.stringify(found));
  expect(sent).toMatchObject({
    kind: 'conflict',
    amountsUs: [expect.any(Number)],
    cause: { nodes: ['master', 'kmc'] },
  });
  expect(sent.nodes.toSorted()).toEqual(['kmc', 'mit']);
  expect(sent.cause.amountsUs[0] / 1e6).toBeCloseTo(1.05, 1);
  expect(sent.detail).toContain('took 1.05 s');
});

it('gives no verdict on agreement while the span cuts a manual election short', () => {
  const run = {
    nodes: ['p1', 'p2', 'p3', 'p4'],
    election: { algorithm: 'bully', begins: 'manual' },
    timeline: ['1s kill p4', '2s elect p2'],
  };
  const verdicts = ['2060ms', '10s'].map((span) => verdictOn('election.agreement', { ...run, span })?.verdict);
  expect(verdicts).toEqual([undefined, 'holds']);
});

it.each(['bully', 'ring', 'chang-roberts', 'hirschberg-sinclair', 'timed'])(
  'finds no bug in a manual election of %s, wherever the span ends',
  (algorithm) => {
    const timelines = [
      ['1s kill p4', '2s elect p2'],
      ['1s kill p4', '1.1s elect p1', '2s restart p4'],
      ['0.1s partition p1,p2/p3,p4 --for 1s', '0.2s elect p1', '2s elect p1'],
    ];
    const run = { nodes: ['p1', 'p2', 'p3', 'p4'], election: { algorithm, begins: 'manual' } };
    for (const timeline of timelines)
      for (const span of ['2001ms', '2010ms', '2060ms', '2200ms', '3s'])
        expect(verdictOn('election.agreement', { ...run, timeline, span })?.verdict, `${timeline}, ${span}`).not.toBe(
          'bug',
        );
  },
);

it.each(['bully', 'ring', 'chang-roberts', 'hirschberg-sinclair', 'timed'])(
  'does not fail a run because it ends during a manual election of %s',
  (algorithm) => {
    const run = { lockstep: 5, nodes: ['p1', 'p2', 'p3', 'p4'], election: { algorithm, begins: 'manual' } };
    for (const timeline of [['1s kill p4', '2s elect p2'], ['2s elect p1']])
      for (const span of ['2001ms', '2010ms', '2030ms', '2060ms', '2110ms', '2200ms'])
        expect(findUnexpected({ ...run, timeline, span }), `${timeline}, ${span}`).toEqual([]);
  },
);

it('passes a run that ends during an automatic election, but not one that ends in a partition', () => {
  const run = { lockstep: 5, nodes: 3, election: 'bully', span: '5.7s' };
  const killed = { ...run, timeline: ['5s kill tapmi'] };
  expect(verdictOn('election.agreement', killed)).toMatchObject({ isViolated: true, isCutShort: true });
  expect(findUnexpected(killed)).toEqual([]);
  expect(findUnexpected({ ...run, timeline: ['4.5s partition kmc,mit/tapmi'] }).join()).toContain('election.agreement');
});

it('passes a released file that expects wrong counts of an unfinished election', () => {
  const run = { lockstep: 5, nodes: 4, election: { begins: 'manual' }, timeline: ['2s elect kmc'], span: '2001ms' };
  expect(findUnexpected({ ...run, expect: { verdicts: { 'election.counts': 'expected-violation' } } })).toEqual([]);
});

const two = { nodes: ['sols', 'master'], span: '22s' };
const three = { ...two, nodes: ['mit', 'sols', 'master'] };

it.each([
  ['clock.bound', 'cristian', two, ['6s lie sols 1s', '8s drift master 5000ppm'], /master drifts/],
  ['clock.bound', 'cristian', three, ['6s lie master 1s mit', '8s step sols 1s', '7s kill mit'], /sols jumped/],
  ['clock.bound', 'berkeley', three, ['6s lie master 1s', '8s step sols 1s'], /sols jumped/],
  ['clock.progress', 'berkeley', two, ['6s drift master 300ppm', '8s partition sols/master'], /was cut/],
  ['clock.convergence', 'berkeley', three, ['6s drift master 300ppm', '7s freeze master'], /master froze/],
  ['clock.convergence', 'cristian', three, ['7s kill master', '11s freeze mit'], /mit froze/],
  [
    'election.one-leader',
    'cristian',
    { ...two, election: 'bully' },
    ['5s partition master/sols --for 6s', '9.5s pause sols 3s'],
    /was cut/,
  ],
])('names the harmful one of two faults for %s under %s: %#', (rule, clock, cluster, timeline, cause) =>
  expect(nameCauses(verdictOn(rule, { ...cluster, clock, timeline }))).toMatch(cause),
);

const elected = { ...three, election: 'bully' };

it.each([
  ['clock.bound', two, ['6s lie master 2ms', '9s step sols 1s'], [/master reports/, /sols jumped/]],
  ['clock.bound', two, ['6s step master 500ms', '8s lie master 1s'], [/master jumped/, /master reports/]],
  ['clock.bound', two, ['6s drift sols 300ppm', '7s freeze sols --for 2s'], [/sols drifts/, /sols froze/]],
  ['election.agreement', elected, ['8s pause master 3s', '10s partition master/mit,sols'], [/paused/, /was cut/]],
  [
    'election.one-leader',
    elected,
    ['6s partition master/mit,sols --for 6s', '8s pause sols 4s'],
    [/was cut/, /paused/],
  ],
])('names each possible cause of %s once, in the order of time: %#', (rule, cluster, timeline, causes) => {
  const { possibleCauses, detail } = verdictOn(rule, { ...cluster, clock: 'cristian', timeline });
  expect(possibleCauses.map(({ description }) => description)).toEqual(causes.map((one) => expect.stringMatching(one)));
  for (const cause of causes) expect(detail).toMatch(cause);
});

it.each([
  ['clock.bound', two, ['3s lie master 2ms', '3100ms step master 500ms'], /master jumped/],
  ['clock.bound', two, ['6s lie master 2ms', '9s step sols 1s'], /sols jumped/],
  ['clock.bound', two, ['5s lie master 1s', '8s lie master 2ms --for 2s'], /wrong by 1 s/],
  ['election.agreement', elected, ['8s pause master 3s', '10s partition master/mit,sols'], /was cut/],
  ['election.one-leader', elected, ['6s partition master/mit,sols --for 6s', '8s pause sols 4s'], /was cut/],
  ['election.agreement', elected, ['3s partition master/mit,sols', '3.1s lose all 0.02'], /was cut/],
  ['election.one-leader', elected, ['2s delay sols constant:20ms', '8s partition master/mit,sols --for 6s'], /was cut/],
])('names the harmful fault for %s: %#', (rule, cluster, timeline, harmful) => {
  const verdict = verdictOn(rule, { ...cluster, clock: 'cristian', timeline });
  expect(nameCauses(verdict)).toMatch(harmful);
});

it.each(['22s', '40s'])('names the lie towards which a clock slews, however far it is after %s', (span) => {
  const nodes = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
  const timeline = ['6s lie kmc 5s', '8s lie master 300ms'];
  const verdict = verdictOn('clock.convergence', { ...elected, nodes, clock: 'berkeley', span, timeline });
  expect(causesOf(verdict).map(({ amountsUs }) => amountsUs)).toEqual([[5e6], [300_000]]);
});

it('does not name a jump forwards for a clock that went back', () => {
  const timeline = ['6s step sols 500ms', '8s step sols -500ms'];
  const verdict = verdictOn('clock.monotonic', { ...two, clock: 'berkeley', timeline });
  expect(causesOf(verdict).map(({ amountsUs }) => amountsUs)).toEqual([[-500_000]]);
});

it('names a partition too, if a lock waits for a node that is down', () => {
  const mutex = { algorithm: 'ricart-agrawala', 'on-crash': 'block' };
  const timeline = ['3s partition sols/mit,master', '5s kill mit'];
  expect(verdictOn('mutex.progress', { ...elected, mutex, timeline }).detail).toMatch(
    /was cut; mit (?:crashed|is down)/,
  );
});

it('does not name a lie that was told to another node', () => {
  const timeline = ['7s lie master 300ms mit', '8s lie master 1s sols --for 2s'];
  const { nodes, cause, possibleCauses } = verdictOn('clock.bound', { ...three, clock: 'cristian', timeline });
  expect([nodes, cause.amountsUs, possibleCauses]).toEqual([['mit'], [300_000], undefined]);
});

it.each(['partition master/mit,sols', 'freeze master --for 3s', 'lose all 0.9'])('counts %s as one fault', (fault) => {
  const verdicts = verdictsOf(runScenario(scenarioOf({ ...elected, timeline: [`6s ${fault}`] })));
  expect(verdicts.some(({ isViolated }) => isViolated)).toBe(true);
  expect(verdicts.filter(({ possibleCauses }) => possibleCauses)).toEqual([]);
});
