/** Tests which faults of a scenario explain a false suspicion, and for how long. */
import { expect, it } from 'vitest';
import { heartbeatFaults } from '../../../../../shared/checkers/election/heartbeat-faults.ts';
import { ElectionChecker } from '../../../../../shared/checkers/election.ts';
import { detectorDefaults } from '../../../../../shared/detector/heartbeat.ts';
import { readScenario } from '../../../../../shared/scenario/file/reader.ts';
import { runScenario } from '../../../../../shared/sim/run-scenario.ts';
import type { TrueTime } from '../../../../../shared/time.ts';

function scenarioWith(fields: object) {
  const read = readScenario({ lockstep: 1, name: 'x', nodes: 3, election: 'bully', span: '20s', ...fields });
  return read.ok ? read.scenario : expect.fail(read.errors.join());
}
const faultsOf = (fields: object, start = 0) => heartbeatFaults(scenarioWith(fields), detectorDefaults, start as TrueTime);

it.each([
  [{}, []],
  [{ loss: 0.5 }, ['no-loss [] 0-Infinity']],
  [{ delay: 'constant:5s' }, ['bounded-delay [] 0-Infinity']],
  [{ timeline: ['1s pause mit', '2s resume kmc', '3s resume mit'] }, ['no-long-pause [2] 1-3']],
  [{ timeline: ['1s pause mit', '2s kill mit'] }, ['no-long-pause [2] 1-2']],
  [{ timeline: ['1s pause mit --for 4s'] }, ['no-long-pause [2] 1-5']],
  [{ timeline: ['1s partition kmc / mit', '2s heal'] }, ['no-loss [1,2] 1-2', 'no-loss [2,1] 1-2']],
  [
    { timeline: ['1s pause mit', '2s resume mit', '3s pause mit', '4s resume mit', '5s pause mit'] },
    ['no-long-pause [2] 1-2', 'no-long-pause [2] 3-4', 'no-long-pause [2] 5-Infinity'],
  ],
  [{ timeline: ['1s stall mit 9s', '2s resume mit', '3s kill mit'] }, ['no-long-pause [2] 1-3']],
  [{ timeline: ['1s heal', '2s partition kmc / mit', '3s heal', '4s heal'] }, ['no-loss [1,2] 2-3', 'no-loss [2,1] 2-3']],
  [{ links: ['duplicate all 0.5', 'delay all constant:50ms'] }, []],
])('finds the faults of %j', (fields, expected) => {
  expect(faultsOf(fields).map(({ assumption, of, from, until }) => `${assumption} [${of}] ${from / 1e6}-${until / 1e6}`)).toEqual(expected);
});

it('counts time from the start of the run', () => {
  expect(faultsOf({ timeline: ['1s pause mit --for 1s'] }, 5e6)).toMatchObject([{ from: 6e6, until: 7e6 }]);
});

it.each([
  [['1s pause mit'], 'at-risk'],
  [['1s pause mit --for 2s'], 'bug'],
  [['1s pause kmc'], 'bug'],
  [[], 'bug'],
])('checks a lasting suspicion of mit with the timeline %j: %s', (timeline, verdict) => {
  const checker = new ElectionChecker(undefined, undefined, faultsOf({ timeline }));
  for (const event of runScenario(scenarioWith({ timeline: ['1s pause mit'] })).history) checker.observe(event);
  expect(checker.verdicts().find(({ rule }) => rule === 'detector.suspicions')).toMatchObject({ verdict });
});
