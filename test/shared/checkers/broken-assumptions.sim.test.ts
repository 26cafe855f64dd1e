/** If an assumption of a correct algorithm is broken, the verdict names the assumption and is never `bug`. */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';

function verdictOn(invariant: string, fields: object) {
  const read = readScenario({ lockstep: 1, name: 'x', nodes: 3, ...fields });
  const { verdicts } = checkRun(runScenario(read.ok ? read.scenario : expect.fail(read.errors.join())));
  expect(verdicts.filter(isFailure)).toEqual([]);
  return verdicts.find(({ rule }) => rule === invariant);
}
const verdictMatching = (verdict: string, cause: RegExp) => ({ verdict, detail: expect.stringMatching(cause) });
const stopped = { drift: '-999999ppm' };

it('explains election.agreement by a clock that is almost frozen', () => {
  expect(verdictOn('election.agreement', { election: 'bully', nodes: { kmc: stopped } })).toMatchObject(
    verdictMatching('expected-violation', /drifts by/),
  );
});

it('explains detector.suspicions by a clock that is almost frozen', () => {
  expect(
    verdictOn('detector.suspicions', { election: 'bully', clock: 'cristian', nodes: { kmc: stopped, mit: {} } }),
  ).toMatchObject(verdictMatching('at-risk', /the timers of kmc drift by/));
});

describe('over fair-loss links', () => {
  const duplicates = { links: ['duplicate all 0.3'] };
  const jitter = { delay: 'uniform:1ms:60ms', nodes: 4, seed: 2 };
  it.each([
    ['mutex.order', 'lamport', { loss: 0.2, seed: 4 }, /was lost/],
    ['mutex.census', 'suzuki-kasami', duplicates, /arrived twice/],
    ['mutex.exclusion', 'raymond', duplicates, /arrived twice/],
    ['mutex.votes', 'maekawa', jitter, /not FIFO/],
  ])('expects %s of %s to be violated with %j', (invariant, algorithm, fields, cause) => {
    const mutex = { algorithm, links: 'fair-loss', think: '20ms', hold: '5ms:20ms' };
    expect(verdictOn(invariant, { span: '5s', mutex, ...fields })).toMatchObject(
      verdictMatching('expected-violation', cause),
    );
  });

  it('roucairol-carvalho keeps mutual exclusion when messages overtake each other', () => {
    const mutex = { algorithm: 'roucairol-carvalho', links: 'fair-loss', think: '20ms', hold: '5ms:20ms' };
    expect(verdictOn('mutex.exclusion', { span: '5s', mutex, ...jitter })).toMatchObject({ verdict: 'holds' });
  });

  it('lamport serves members that request it before the first heartbeat', () => {
    const mutex = { algorithm: 'lamport', links: 'fair-loss', think: 'saturated', hold: '20ms' };
    // Each link is FIFO. kmc receives the others' heartbeats long before they receive its own.
    const fields = { span: '12s', delay: 'constant:2ms', links: ['delay kmc:all constant:30ms'], mutex };
    expect(verdictOn('mutex.progress', fields)).toMatchObject({ verdict: 'holds' });
  });
});

it('expects a second Maekawa grant after the arbiter suspected the holder', () => {
  const mutex = {
    algorithm: 'maekawa',
    onCrash: 'suspect',
    hold: '3s',
    quorums: [['kmc', 'tapmi'], ['mit', 'tapmi'], ['tapmi']],
  };
  const timeline = ['2s enter kmc', '2.1s partition kmc / tapmi', '2.2s enter mit', '3.5s heal'];
  expect(verdictOn('mutex.votes', { span: '8s', mutex, timeline })).toMatchObject(
    verdictMatching('expected-violation', /tapmi sent its grant to mit.+suspected/),
  );
});

it('refuses a mistyped invariant with a suggestion', () => {
  expect(readScenario({ lockstep: 1, name: 'x', expect: { verdicts: { 'mutex.exclusoin': 'holds' } } })).toMatchObject({
    errors: [expect.stringContaining('did you mean mutex.exclusion?')],
    paths: [['expect', 'verdicts', 'mutex.exclusoin']],
  });
});

it.each([
  [{ timeline: ['1s pause mit'] }, /mit was paused/],
  [{ clock: 'cristian', loss: 1 }, /every link loses 100 % of its messages/],
])('explains detector.suspicions by a fault that the history does not record: %j', (fields, cause) => {
  expect(verdictOn('detector.suspicions', { election: 'bully', ...fields })).toMatchObject(
    verdictMatching('at-risk', cause),
  );
});
