/** A leader stands still, is not succeeded, and goes on in its own term: everything that it does for others goes on too. */
import { expect, it } from 'vitest';
import { autoElectionScenario, typicalScenario } from '../../services/lab/mutants/clusters.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import { lockNames } from '../../shared/locks/index.ts';
import { checkRun } from '../../shared/scenario/scenario.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';
import { later, milliseconds, seconds, type TrueTime } from '../../shared/time.ts';

it.each(lockNames)('under %s', (algorithm) => {
  const pauses = [6, 9, 12].flatMap(
    (at) =>
      [
        { at: seconds(at), verb: 'pause', node: 'p5' },
        { at: seconds(at + 0.9), verb: 'resume', node: 'p5' },
      ] as const,
  );
  // Beats that are late now and then make the others patient: nobody suspects the leader, which notices by itself that it stood still.
  const base = typicalScenario({ timeline: pauses, span: seconds(30), delay: uniformDelay(milliseconds(5), milliseconds(250)) });
  const workload = { think: milliseconds(300), shortest: milliseconds(5), longest: milliseconds(40) };
  const run = runScenario({ ...base, mutex: { algorithm, workload } });
  const after = run.history.filter(({ trueUs }) => trueUs > later(0 as TrueTime, seconds(16)));
  const led = run.history.flatMap((e) => (e.kind === 'election.elected' && e.leader === e.node ? [e.term.number] : []));
  expect(led.filter((term, i) => term === led[i - 1]).length, 'times that a leader went on in its term').toBeGreaterThan(0);
  const entered = after.flatMap((e) => (e.kind === 'mutex.entered' ? [e.node] : []));
  expect(entered.length).toBeGreaterThan(10);
  expect(new Set(entered).size).toBe(5);
  expect(checkRun(run).verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
});

it('in keeping time: its next round is later than all that its peers have heard of', () => {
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
