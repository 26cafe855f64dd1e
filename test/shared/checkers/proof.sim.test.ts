/** Tests that a correct algorithm gets neither `bug` nor `inconclusive`, and that a verdict names the real cause. */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

function check(fields: object) {
  const verdicts = verdictsOf(runScenario(scenarioOf({ nodes: ['a', 'b', 'c'], ...fields })));
  expect(verdicts.filter(isFailure)).toEqual([]);
  return (invariant: string) => verdicts.find(({ rule }) => rule === invariant);
}
const expected = (cause: RegExp) => ({ verdict: 'expected-violation', detail: expect.stringMatching(cause) });

describe('the cause of a long wait for the lock', () => {
  it('is the settings that leave the cluster without a leader', () => {
    const verdictOn = check({
      election: { mode: 'safe', begins: 'manual' },
      mutex: { algorithm: 'central', think: '1s' },
      span: '15s',
    });
    for (const rule of ['mutex.progress', 'election.agreement', 'clock.progress'])
      expect(verdictOn(rule)).toMatchObject(expected(/Cause: election.mode is safe and election.begins is manual/));
  });

  it('is a loss of half of all frames', () => {
    const verdictOn = check({
      election: 'bully',
      mutex: { algorithm: 'token-ring', think: '1s' },
      loss: 0.5,
      span: '60s',
    });
    expect(verdictOn('mutex.progress')).toMatchObject(expected(/every link loses 50 % of its messages/));
  });

  it('is any loss, recorded or not, on links that do not retransmit', () => {
    const mutex = { algorithm: 'token-ring', think: '500ms', hold: '50ms', links: 'fair-loss' };
    const verdictOn = check({ nodes: 6, seed: 391, election: 'hirschberg-sinclair', mutex, loss: 0.01, span: '30s' });
    expect(verdictOn('mutex.progress')).toMatchObject(expected(/loses 1 %|was lost/));
  });

  it('is a crashed node whose request follows its release', () => {
    const mutex = { algorithm: 'central', think: 'off', hold: '10ms' };
    const timeline = ['3s enter a', '3.22s enter a', '3.25s kill a', '4s enter b'];
    expect(check({ mutex, delay: 'constant:100ms', span: '30s', timeline })('mutex.progress')).toMatchObject(
      expected(/Cause: a is down/),
    );
  });

  it('is not needed if slow links alone make the queue slow', () => {
    const verdictOn = check({
      nodes: 7,
      election: 'bully',
      mutex: { algorithm: 'central', think: 'saturated' },
      delay: 'constant:900ms',
      span: '60s',
    });
    expect(verdictOn('mutex.progress')).toMatchObject({
      verdict: 'holds',
      detail: expect.stringMatching(/longest completed wait was [12]\d\.\d s/),
    });
  });
});

it('a duplicated token explains a shared fencing token at any later time', () => {
  const nodes = { a: {}, b: {}, c: {}, ledger: { role: 'ledger' } };
  const mutex = { algorithm: 'raymond', think: '300ms', links: 'fair-loss' };
  expect(check({ nodes, mutex, span: '15s', timeline: ['2s duplicate all 0.5 2s'] })('mutex.fencing')).toMatchObject(
    expected(/arrived twice/),
  );
});

it("a drift above the limit of the devices' algorithm explains a device's wrong bound", () => {
  const nodes = { a: {}, b: {}, phone: { role: 'device', drift: '150ppm' } };
  const tuning = { cristian: { rho: 0 } };
  expect(
    check({ nodes, clock: 'berkeley', tuning, delay: 'uniform:1ms:3ms', span: '20s' })('clock.bound'),
  ).toMatchObject(expected(/assumed 0 ppm/));
});

it('the first election has no verdict of a violation while it runs', () => {
  expect(check({ election: 'bully', span: '100ms' })('election.agreement')?.verdict).toBe('at-risk');
});

it.each<[string, string, object]>([
  [
    'a paused leader that refuses old polls',
    'election.no-stale-command',
    { nodes: 5, span: '6s', election: 'bully', delay: 'none', timeline: ['2s pause master 1s'] },
  ],
  [
    'quorums that do not contain their own node',
    'mutex.votes',
    {
      span: '5s',
      mutex: {
        algorithm: 'maekawa',
        think: '100ms',
        quorums: [
          ['b', 'c'],
          ['a', 'c'],
          ['a', 'b'],
        ],
      },
    },
  ],
  [
    'a leader that has missed the switch to safe mode',
    'election.one-lease',
    { span: '12s', election: 'bully', timeline: ['2s partition a,b/c', '6s switch b mode=safe'] },
  ],
  [
    'a lease whose timer fires a microsecond early',
    'election.one-lease',
    {
      seed: 1,
      span: '12s',
      clock: 'cristian',
      nodes: { a: {}, b: { drift: '-47ppm' } },
      election: { mode: 'safe', lease: '300ms', detector: { every: '1s' } },
    },
  ],
  [
    'a switch in the middle of a ring election',
    'ring.winner',
    {
      span: '12s',
      nodes: 5,
      delay: 'constant:100ms',
      election: { algorithm: 'ring', begins: 'manual' },
      timeline: ['2s elect kmc', '2.55s switch election=timed'],
    },
  ],
  [
    'a single arbiter',
    'mutex.counts',
    { span: '5s', mutex: { algorithm: 'maekawa', think: '1s', quorums: [['a'], ['a'], ['a']] } },
  ],
  [
    'a request that arrives after the next one was made',
    'mutex.bypass',
    {
      span: '20s',
      mutex: { algorithm: 'suzuki-kasami', think: '100ms', hold: '50ms' },
      delay: 'constant:1ms',
      links: ['delay a:c constant:800ms'],
    },
  ],
  [
    'copies of a reply on a ring',
    'ring.hops',
    {
      span: '20s',
      election: { algorithm: 'hirschberg-sinclair', answerWithin: '500ms', coordinatorWithin: '150ms' },
      delay: 'trace:200ms:800ms:400ms',
      links: ['partition b/c'],
    },
  ],
  [
    'a request under a lock that the cluster returns to',
    'mutex.entries',
    {
      span: '16s',
      election: 'bully',
      mutex: { algorithm: 'central-lease', think: '100ms' },
      timeline: ['2s lose all 1', '4s switch b mutex=lamport', '9s restart c', '9.5s restart b'],
    },
  ],
])('%s does not violate %s', (_, invariant, fields) => {
  expect(['holds', 'at-risk']).toContain(check(fields)(invariant)?.verdict);
});

it('a switch explains the message count of the election that it starts', () => {
  const verdictOn = check({
    nodes: 6,
    election: { algorithm: 'ring', begins: 'manual', lease: '2s' },
    span: '9s',
    seed: 3,
    timeline: ['3s switch election=bully mode=safe'],
  });
  expect(verdictOn('election.counts')).toMatchObject(expected(/switched algorithms/));
});

it("does not count the reply to a request that a holder has repeated as a cost of the holder's next entry", () => {
  const verdictOn = check({
    seed: 25_688,
    nodes: {
      n1: { offset: '-464ms', drift: '29ppm' },
      n2: { offset: '-92ms', drift: '-55ppm' },
      n3: { offset: '401ms', drift: '-100ppm' },
      ledger: { role: 'ledger' },
    },
    election: 'timed',
    mutex: { algorithm: 'lamport', think: '1s', hold: '400ms', onCrash: 'suspect' },
    delay: 'constant:900ms',
    span: '40s',
    timeline: [
      '18644ms duplicate all 0.5 --for 7s',
      '22014ms delay all:n3 uniform:1ms:900ms --for 1500ms',
      '24034ms partition n1,n2/n3 --for 3000ms',
    ],
  });
  expect(verdictOn('mutex.exclusion')).toMatchObject(expected(/without the permission of n3/));
});
