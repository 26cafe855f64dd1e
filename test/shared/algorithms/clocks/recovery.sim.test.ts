/** The clock algorithms recover from faults that they cannot notice, and one wrong clock does not move the others. */
import { expect, it } from 'vitest';
import { isWithinBound } from '../../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun, finalClocks } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

function play(fields: object) {
  const read = readScenario({ lockstep: 2, name: 'recovery', nodes: ['a', 'b', 'c'], ...fields });
  const run = runScenario(read.ok ? read.scenario : expect.fail(read.errors.join()));
  const { verdicts } = checkRun(run);
  return { run, verdictOn: (invariant: string) => verdicts.find(({ rule }) => rule === invariant)?.verdict };
}

it.each(['cristian', 'berkeley'])(
  'under %s, a jump that hides in the delays makes a bound wrong for little more than a minute',
  (clock) => {
    const isRightAfter = (span: string) => {
      const tuning = { [clock]: { rho: 10 } };
      const { run, verdictOn } = play({
        nodes: ['a', 'b'],
        clock,
        tuning,
        delay: 'uniform:40ms:60ms',
        span,
        timeline: ['10s step a -70ms'],
      });
      expect(verdictOn('clock.bound')).toBe('expected-violation');
      return [...finalClocks(run).values()].every(isWithinBound);
    };
    expect([isRightAfter('40s'), isRightAfter('82s')]).toEqual([false, true]);
  },
);

it('a former liar that becomes the coordinator corrects its own clock, and not those of its peers', () => {
  const timeline = ['2s lie d 650ms 4s', '4s lose e:d 1 --message berkeley.adjust', '6s kill e'];
  const { run, verdictOn } = play({ nodes: ['a', 'b', 'c', 'd', 'e'], election: 'bully', span: '12s', timeline });
  const large = run.history.filter((e) => e.kind === 'berkeley.adjusted' && e.trueUs > 6e6 && Math.abs(e.by) > 20_000);
  expect(large.map(({ node }) => node)).toEqual([4]);
  expect(verdictOn('berkeley.average')).toBe('holds');
});

it('Berkeley recovers after a partition in which the clocks have drifted apart', () => {
  const timeline = ['6s partition a/b 200s', '6s drift a 150ppm'];
  expect(play({ nodes: ['a', 'b'], span: '220s', timeline }).verdictOn('clock.progress')).toBe('holds');
});

it.each([
  [['a'], 'at-risk'],
  [['a', 'b'], 'expected-violation'],
])('a device that asks three servers, of which %j tell the same lie: %s', (liars, verdict) => {
  const nodes = ['a', 'b', 'c', { name: 'mobile', role: 'device' }];
  const timeline = liars.map((liar) => `0s lie ${liar} 1s mobile`);
  expect(play({ nodes, tuning: { servers: 'all' }, span: '6s', timeline }).verdictOn('clock.bound')).toBe(verdict);
});

it("a jump of the coordinator's clock that hides in the delays is the cause of a wrong average", () => {
  const { verdictOn } = play({ nodes: 5, delay: 'uniform:40ms:44ms', span: '20s', timeline: ['5s step master 76ms'] });
  expect(verdictOn('berkeley.average')).toBe('expected-violation');
});

it.each(['offset', 'strip'])(
  'with %s, a round ends without a silent peer even if `gather` is longer than the period',
  (discipline) => {
    const { run } = play({ tuning: { berkeley: { discipline, gather: '3s' } }, span: '5s', timeline: ['0s pause a'] });
    expect(run.history.filter(({ kind, node }) => kind === 'berkeley.adjusted' && node === 2)).toHaveLength(2);
  },
);

it('a leader that returns from a partition does not leave the group because its first polls are slow', () => {
  const timeline = [
    '6s partition a,b/c 10s',
    '16s delay c:a constant:60ms --for 1500ms',
    '16s delay c:b constant:60ms --for 1500ms',
  ];
  const { run } = play({ election: 'bully', span: '24s', timeline });
  const moves = run.history.filter((e) => e.kind === 'berkeley.adjusted' && e.node === 3 && e.trueUs > 16e6);
  expect(moves.length).toBeGreaterThan(1);
  expect(Math.max(...moves.map(({ by }) => Math.abs(by)))).toBeLessThan(5_000);
});
