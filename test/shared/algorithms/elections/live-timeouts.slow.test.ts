/** The timeouts of a live cluster allow for a busy machine. That must not slow down a ring, or the backoff. */
import { expect, it } from 'vitest';
import { RunChecker } from '../../../../shared/checkers/run-checker.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { electionConfigOf } from '../../../../shared/runtime/tuning.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

const live = { waitsForMembers: 'on', minAnswerWithin: '800ms' };
const clusterOf = (size, election, fields) =>
  scenarioOf({
    lockstep: 5,
    nodes: Array.from({ length: size }, (_, i) => `p${i + 1}`),
    election,
    tuning: { berkeley: { settle: '1h' } },
    ...fields,
  });
const winOf = ({ history }, winner, afterUs) =>
  history.find(
    ({ kind, node, leader, trueUs }) =>
      kind === 'election.elected' && node === winner && leader === node && trueUs > afterUs,
  );

it.each([
  [5, 'chang-roberts', ['3.07s partition p1,p2,p3/p4,p5'], 3.07, 3, '8s'],
  [10, 'chang-roberts', ['3.07s partition p1,p2,p3,p4,p5,p6,p7,p8/p9,p10'], 3.07, 8, '8s'],
  [10, 'ring', ['3.07s pause p10', '3.3s pause p9'], 3.07, 8, '8s'],
  [10, 'hirschberg-sinclair', ['4s lose all 0.1', '5s kill p10'], 5, 9, '20s'],
])(
  '%i members with %s elect about as soon as without the allowance: %j',
  (size, algorithm, timeline, atS, winner, span) => {
    const [plain, allowed] = [{}, live].map((settings) => {
      const scenario = clusterOf(size, { algorithm, ...settings }, { timeline, span });
      const times = [1, 2, 3, 4, 5, 6]
        .map((seed) => (winOf(runScenario(scenario, seed), winner, seconds(atS))?.trueUs ?? Infinity) - seconds(atS))
        .toSorted((a, b) => a - b);
      return (times[2] + times[3]) / 2;
    });
    expect(plain).toBeLessThan(seconds(10));
    expect(allowed).toBeLessThanOrEqual(1.5 * plain + seconds(1));
  },
);

it.each([
  ['ring', 1_500],
  ['chang-roberts', 1_100],
])('%s needs no second try if one hop of the lap takes %i ms', (algorithm, ms) => {
  const timeline = [`3s delay p4:p5 constant:${ms}ms --message ${algorithm}.election`, '4s kill p10'];
  const { history } = runScenario(clusterOf(10, { algorithm, ...live }, { timeline, span: '9s' }));
  const starts = history.filter(
    ({ kind, node, trueUs }) => kind === 'election.started' && node === 9 && trueUs > seconds(4),
  );
  expect(starts).toHaveLength(1);
  expect(winOf({ history }, 9, seconds(4))).toBeDefined();
});

it('a ring whose every hop is too slow is no bug, although each message is in time for Bully', () => {
  const timeline = ['3s delay all constant:380ms --message ring.election', '4s kill p10'];
  const scenario = clusterOf(10, { algorithm: 'ring', ...live }, { timeline, span: '40s' });
  // A console does not know why the messages of a busy machine are slow.
  const checker = new RunChecker({ election: electionConfigOf(scenario), faults: { nodes: [], delay: null, loss: 0 } });
  for (const event of runScenario(scenario).history) if (event.kind !== 'link.shaped') checker.observe(event);
  const verdicts = checker.verdicts(scenario.span);
  expect(verdicts.filter(isFailure)).toEqual([]);
  expect(verdicts).toContainEqual(
    expect.objectContaining({ rule: 'election.agreement', verdict: 'expected-violation' }),
  );
});

it('replaces the third leader in a row after a backoff that does not grow with the allowance', () => {
  const timeline = ['3s kill p10', '6s kill p9', '9s kill p8'];
  const { history } = runScenario(clusterOf(10, { algorithm: 'bully', ...live }, { timeline, span: '16s' }));
  const [suspected, started] = ['heartbeat.suspected', 'election.started'].map((wanted) =>
    history.find(({ kind, node, trueUs }) => kind === wanted && node === 7 && trueUs >= seconds(9)),
  );
  // The third election of a node waits for up to twice the timeout of a scenario's announcement.
  expect(started.trueUs - suspected.trueUs).toBeGreaterThan(0);
  expect(started.trueUs - suspected.trueUs).toBeLessThanOrEqual(seconds(0.6));
});
