/**
 * A leader is paused, is not replaced, and continues in the same term. Its lock and clock services must continue too.
 */
import { expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { later, milliseconds, seconds, type TrueTime } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { autoElectionScenario, typicalScenario } from '../../../../tools/mutants/clusters.ts';

it.each(lockNames)('a resumed leader continues to serve the lock %s', (algorithm) => {
  const pauses = [6, 9, 12].flatMap(
    (at) =>
      [
        { at: seconds(at), verb: 'pause', node: 'p5' },
        { at: seconds(at + 0.9), verb: 'resume', node: 'p5' },
      ] as const,
  );
  // Late heartbeats lengthen the others' timeouts. So no node suspects the leader, and only the leader itself detects
  // the pause.
  const base = typicalScenario({
    timeline: pauses,
    span: seconds(30),
    delay: uniformDelay(milliseconds(5), milliseconds(250)),
  });
  const workload = { think: milliseconds(300), shortest: milliseconds(5), longest: milliseconds(40) };
  const run = runScenario({ ...base, mutex: { algorithm, workload } });
  const after = run.history.filter(({ trueUs }) => trueUs > later(0 as TrueTime, seconds(16)));
  const led = run.history.flatMap((e) => (e.kind === 'election.elected' && e.leader === e.node ? [e.term.number] : []));
  expect(led.filter((term, i) => term === led[i - 1]).length, 'times that a leader resumed its term').toBeGreaterThan(
    0,
  );
  const entered = after.flatMap((e) => (e.kind === 'mutex.entered' ? [e.node] : []));
  expect(entered.length).toBeGreaterThan(10);
  expect(new Set(entered).size).toBe(5);
  expect(checkRun(run).verdicts.filter(isFailure)).toEqual([]);
});

it('a resumed leader continues its clock rounds, with a higher round number than its peers have seen', () => {
  const pauses = [6, 30].flatMap((at) => [
    { at: seconds(at), verb: 'pause', node: 'p5' } as const,
    { at: seconds(at + 0.9), verb: 'resume', node: 'p5' } as const,
  ]);
  const run = runScenario({
    ...autoElectionScenario(5),
    delay: uniformDelay(milliseconds(5), milliseconds(250)),
    timeline: pauses,
    span: seconds(36),
  });
  expect(run.history.filter((e) => e.kind === 'election.elected' && e.node === 5 && e.trueUs > 30e6)).toHaveLength(1);
  const adjusted = run.history.flatMap((e) => (e.kind === 'berkeley.adjusted' && e.trueUs > 31e6 ? [e.node] : []));
  expect(new Set(adjusted).size).toBe(5);
});
