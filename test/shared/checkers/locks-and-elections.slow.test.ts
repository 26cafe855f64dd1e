/** Tests the verdicts on locks and elections: their time limits, their causes, and what they say about the present. */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { microseconds, seconds, type TrueTime } from '../../../shared/core/time.ts';
import { checkerOf, checkRun, verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { findBugs } from '../../../tools/mutants/mutant.ts';
import { type Mutation, mutateEffects, mutateInputs, mutateMessages } from '../../../tools/mutants/mutations.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

const withLedger = { a: {}, b: {}, c: {}, ledger: { role: 'ledger' } };

function check(fields: object) {
  const verdicts = verdictsOf(runScenario(scenarioOf(fields)));
  expect(verdicts.filter(isFailure)).toEqual([]);
  return (invariant: string) => verdicts.find(({ rule }) => rule === invariant);
}

const bugsOf = (fields: object, mutate: Mutation) =>
  findBugs({ name: '', says: '', rule: '', baseline: scenarioOf(fields), mutate });

describe('a time limit follows the settings', () => {
  it.each<[string, object]>([
    ['a long lease', { mutex: { algorithm: 'central-lease', lease: '15s' } }],
    ['a long idle pause', { mutex: { algorithm: 'token-ring', idlePause: '5s' }, span: '60s' }],
    ['an idle pause on a large ring', { nodes: 10, mutex: { algorithm: 'token-ring', idlePause: '2s' }, span: '50s' }],
    [
      'the leases of crashed nodes in the queue',
      {
        mutex: { algorithm: 'central-lease', lease: '15s', think: 'off' },
        timeline: ['1s enter kmc', '2s enter mit', '3s enter sols', '4s kill kmc', '4s kill mit'],
        span: '50s',
      },
    ],
  ])('mutex.progress allows %s', (_, fields) => {
    expect(check(fields)('mutex.progress')?.verdict).toBe('holds');
  });

  it('election.agreement allows the backoff after many elections', () => {
    const timeline = [3, 8, 13, 18, 23].map((at) => `${at}s restart b`).concat('28s kill b');
    const verdictOn = check({ nodes: ['a', 'b'], election: 'chang-roberts', timeline, span: '45s' });
    expect(verdictOn('election.agreement')?.verdict).toBe('holds');
  });

  it.each([
    ['the first leader', 'safe', ['30s elect']],
    ['a leader that crashed long ago', 'classic', ['5s kill c', '30s elect']],
  ])('election.agreement gives a commanded election its time, for %s', (_, mode, timeline) => {
    const election = { algorithm: 'bully', mode, begins: 'manual' };
    const verdictOn = check({ nodes: ['a', 'b', 'c'], election, timeline, span: '40s' });
    expect(verdictOn('election.agreement')?.verdict).toBe('holds');
  });

  it('election.agreement allows the lease of a mode to which the cluster has switched', () => {
    const timeline = ['3s switch --mode safe', '25s kill c'];
    const verdictOn = check({ nodes: ['a', 'b', 'c'], election: { lease: '20s' }, timeline, span: '40s' });
    expect(verdictOn('election.agreement')?.verdict).toBe('expected-violation');
  });
});

describe('a node is judged by the algorithms that it runs', () => {
  it('if the only node that knows a switch stops', () => {
    const timeline = ['5s partition a/b', '5.5s switch --mode safe', '10s kill b'];
    expect(check({ nodes: ['a', 'b'], election: 'bully', timeline })('election.one-lease')).toBeUndefined();
  });

  it('if both sides of a partition switch, and the leader whose switch loses restarts', () => {
    const timeline = [
      '3s partition a,b/c',
      '3.2s switch c --election ring',
      '6s switch b --mode safe',
      '12s restart c',
    ];
    const verdictOn = check({ nodes: ['a', 'b', 'c'], election: 'bully', timeline, span: '16s' });
    expect(verdictOn('election.one-lease')?.verdict).toBe('holds');
  });

  it('if each side of a partition runs its own lock', () => {
    const timeline = [
      '2s partition a/b',
      '6s switch a --mutex lamport',
      '7s switch b --clock cristian',
      '8s switch b --clock berkeley',
    ];
    const verdictOn = check({ nodes: ['a', 'b'], election: 'bully', mutex: 'central', timeline, span: '30s' });
    expect(verdictOn('mutex.progress')?.ongoing?.finding).toMatch(/^a waited .* under lamport$/);
  });

  it('if the only node that knows a new lock stops', () => {
    const timeline = ['3s partition a,b/c', '3.2s switch c --mutex lamport', '9s kill c'];
    const verdictOn = check({ nodes: ['a', 'b', 'c'], election: 'bully', mutex: 'central', timeline, span: '20s' });
    // Lamport's lock admitted no node, so the entries are those of the central lock.
    expect([verdictOn('mutex.entries')?.verdict, verdictOn('mutex.progress')?.ongoing]).toEqual(['holds', undefined]);
  });
});

describe('the cause of an overlap', () => {
  it('is the link that held a grant back', () => {
    const timeline = ['5s hold master:kmc 1050ms', '5s enter kmc', '5.1s enter mit'];
    const verdictOn = check({ mutex: { algorithm: 'central-lease', hold: '200ms' }, timeline, span: '10s' });
    expect(verdictOn('mutex.exclusion')?.cause?.description).toMatch(/GRANT from master to kmc took 1\.05 s/);
  });

  it('is a new coordinator, which renews no earlier lease', () => {
    const mutex = { algorithm: 'central-lease', think: 'off', hold: '8s' };
    const verdictOn = check({
      election: 'bully',
      mutex,
      timeline: ['4s enter kmc', '5s enter mit', '6s elect master'],
      span: '12s',
    });
    expect(verdictOn('mutex.exclusion')?.cause?.description).toMatch(/master became the leader/);
  });

  it('is the suspicion that led to a second token', () => {
    const timeline = ['5s enter master', '5.5s partition kmc/mit/tapmi,sols,master --for 6s', '5.6s enter kmc'];
    const mutex = { algorithm: 'suzuki-kasami', hold: '3s' };
    expect(check({ election: 'bully', mutex, timeline, span: '20s' })('mutex.exclusion')).toMatchObject({
      finding: expect.stringMatching(/^kmc entered when master .* kmc had created a second token$/),
      cause: { description: expect.stringMatching(/^kmc suspected master/) },
    });
  });
});

describe('a refused write', () => {
  const powerCut = {
    nodes: withLedger,
    election: 'bully',
    mutex: 'suzuki-kasami',
    timeline: [
      '5s restart a',
      '7s restart b',
      '9s restart c',
      ...['a', 'b', 'c'].map((name) => `15s kill ${name} --for 2s`),
    ],
  };

  it('violates nothing', () => {
    const verdictOn = check(powerCut);
    expect(verdictOn('mutex.fencing')).toMatchObject({
      verdict: 'holds',
      finding: expect.stringContaining('refused 1'),
    });
    expect(verdictOn('mutex.progress')?.verdict).toBe('holds');
  });

  it('meets the expectation of a violation only in a file up to version 5', () => {
    const expectation = { verdicts: { 'mutex.fencing': 'expected-violation' } };
    const passes = (fields: object) => checkRun(runScenario(scenarioOf({ ...fields, expect: expectation }))).held;
    expect([5, 6].map((lockstep) => passes({ ...powerCut, lockstep }))).toEqual([true, false]);
    expect(passes({ ...powerCut, lockstep: 5, timeline: [], span: '8s' })).toBe(false);
  });

  it('violates mutex.progress if the lock never restarts with higher tokens', () => {
    const mutate = mutateMessages(({ kind }) => (kind === 'ledger.refused' ? { highest: null } : {}));
    const bugs = bugsOf(powerCut, mutate);
    expect(bugs).toMatchObject([{ rule: 'mutex.progress', ongoing: { verdict: 'bug' } }]);
  });
});

it('a ledger that persists nothing is not explained by its lost state', () => {
  const fields = { nodes: withLedger, mutex: 'central', timeline: ['6s restart ledger'], span: '8s' };
  const mutate = mutateEffects((effect) => (effect.kind === 'persist' && effect.keep.register ? undefined : effect));
  expect(bugsOf(fields, mutate).map(({ rule }) => rule)).toEqual(['ledger.value']);
});

it.each(['classic', 'safe'])(
  'a crash of all members that loses every write in the background is no bug: %s',
  (mode) => {
    const members = ['a', 'b', 'c'];
    const timeline = [
      '4s kill c',
      '7s restart c',
      ...members.map((name) => `11s kill ${name}`),
      '12s restart a',
      '12s restart b',
      '20s restart c',
    ];
    const fields = {
      nodes: withLedger,
      mutex: 'central-lease',
      election: { algorithm: 'bully', mode },
      timeline,
      span: '40s',
    };
    expect(
      bugsOf(
        fields,
        mutateEffects((effect) => (effect.inBackground ? undefined : effect)),
      ),
    ).toEqual([]);
  },
);

it('a lock that never opens after a switch violates mutex.progress', () => {
  const fields = { nodes: ['a', 'b'], mutex: 'central', timeline: ['3s switch --mutex lamport'], span: '20s' };
  const mutate = mutateInputs((input) =>
    input.kind === 'message' && input.message.kind === 'node.switched' ? undefined : input,
  );
  expect(bugsOf(fields, mutate)).toMatchObject([{ rule: 'mutex.progress', ongoing: { verdict: 'bug' } }]);
});

it('an election that takes too long is a bug even after it has ended', () => {
  const fields = { nodes: ['a', 'b', 'c'], election: 'bully', timeline: ['30s kill c'], span: '50s' };
  const mutate = mutateEffects((effect) =>
    effect.kind === 'set-timer' && effect.timer.startsWith('bully.')
      ? { ...effect, after: microseconds(60 * effect.after) }
      : effect,
  );
  const bug = bugsOf(fields, mutate).find(({ rule }) => rule === 'election.agreement');
  expect([bug?.isViolated, bug?.ongoing]).toEqual([true, undefined]);
});

describe('a violation is ongoing', () => {
  /** For each invariant, the periods in whole seconds during which its violation is ongoing. */
  function periodsOf(fields: object) {
    const scenario = scenarioOf(fields);
    const checker = checkerOf(scenario);
    const periods: Record<string, [number, number][]> = {};
    let second = 1;
    for (const event of runScenario(scenario).history) {
      for (; seconds(second) < event.trueUs; second += 1)
        for (const { rule } of checker.verdicts(seconds(second) as number as TrueTime).filter((one) => one.ongoing)) {
          periods[rule] ??= [];
          const last = periods[rule].at(-1);
          if (last?.[1] === second - 1) last[1] = second;
          else periods[rule].push([second, second]);
        }
      checker.observe(event);
    }
    return periods;
  }

  it('from its start until a partition with two coordinators has healed', () => {
    const timeline = ['5s partition kmc,mit,tapmi/sols,master --for 40s'];
    const periods = periodsOf({ election: 'bully', mutex: 'central-lease', timeline, span: '60s' });
    for (const rule of ['mutex.exclusion', 'election.one-leader', 'election.agreement']) {
      expect(periods[rule], rule).toHaveLength(1);
      expect(periods[rule][0][1], rule).toBeGreaterThanOrEqual(44);
      expect(periods[rule][0][1], rule).toBeLessThanOrEqual(48);
    }
  });

  it('while a waiter is overdue', () => {
    const periods = periodsOf({
      nodes: ['a', 'b', 'c'],
      mutex: 'lamport',
      timeline: ['3s kill a --for 30s'],
      span: '45s',
    });
    expect(periods['mutex.progress']).toEqual([[expect.any(Number), 33]]);
  });

  it('only while a paused holder is inside, if there is one coordinator', () => {
    const mutex = { algorithm: 'central-lease', think: 'off', hold: '8s' };
    const timeline = ['3s enter kmc', '3.2s pause kmc --for 3s', '4s enter mit'];
    expect(periodsOf({ mutex, timeline, span: '20s' })['mutex.exclusion']).toEqual([[5, 11]]);
  });
});
