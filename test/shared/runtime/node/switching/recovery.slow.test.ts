/** The cluster recovers from a switch that meets a partition or a restart. */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../../shared/checkers/verdict.ts';
import { seconds } from '../../../../../shared/core/time.ts';
import { choices } from '../../../../../shared/runtime/node/switch-arguments.ts';
import { type Run, verdictsOf } from '../../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../../helpers/sim/scenario-of.ts';
import { observeRecovery } from '../../../../helpers/swarm/recovery-oracle.ts';

const run = (fields: object): Run => runScenario(scenarioOf(fields));
const eventsOf = ({ history }: Run, kind: string, afterSeconds = 0) =>
  history.filter((event) => event.kind === kind && event.trueUs > seconds(afterSeconds));
const nodesWith = (...query: Parameters<typeof eventsOf>) =>
  [...new Set(eventsOf(...query).map(({ node }) => node))].toSorted((a, b) => a - b);

/** A node may be in an ordinary wait for the lock at the end. */
function expectRecovery(result: Run): void {
  expect(observeRecovery(result)?.missed.filter(({ goal, forUs }) => goal !== 'lock' || forUs > seconds(3))).toEqual(
    [],
  );
  expect(verdictsOf(result).filter(isFailure)).toEqual([]);
}

describe('a switch of the lock that is overruled after a partition', () => {
  const partition = '5s partition master/kmc,mit,tapmi,sols --for 6s';
  function expectWorkingLock(result: Run, members = [1, 2, 3, 4, 5]): void {
    expectRecovery(result);
    expect(nodesWith(result, 'mutex.entered', 14)).toEqual(members);
    const sections = result.history.filter(
      ({ kind, trueUs }) => /^mutex\.(entered|exited)$/.test(kind) && trueUs > 13e6,
    );
    expect(sections.filter(({ kind }, i) => kind === sections[i + 1]?.kind)).toEqual([]);
  }

  it.each(choices.mutex)('returns to a working %s lock', (algorithm) => {
    const other = algorithm === 'central' ? 'lamport' : 'central';
    const timeline = [partition, `5.5s switch --mutex ${other}`, '9s switch --clock cristian'];
    const result = run({ election: 'bully', mutex: { algorithm, think: '1s' }, span: '22s', timeline });
    expectWorkingLock(result);
    expect(eventsOf(result, 'node.switched').at(-1)).toMatchObject({
      mutex: algorithm,
      clock: 'cristian',
      generation: 2,
    });
  });

  it('is restarted by the leader for a follower, even without a majority', () => {
    const timeline = [
      '5s partition kmc/mit,tapmi,sols,master --for 6s',
      '8s switch kmc --mutex lamport',
      '8s switch master --clock cristian',
      '9s switch master --election ring',
      ...['mit', 'tapmi', 'sols'].map((node) => `10s kill ${node}`),
    ];
    expectWorkingLock(run({ election: 'bully', mutex: 'central-lease', span: '25s', timeline }), [1, 5]);
  });

  it('does not leave two locks with the same generation', () => {
    const timeline = [partition, '5.5s switch --mutex raymond', '9s switch --mutex suzuki-kasami'];
    const result = run({ election: 'bully', mutex: { algorithm: 'central', think: '1s' }, span: '22s', timeline });
    expectWorkingLock(result);
    expect(eventsOf(result, 'node.switched').at(-1)).toMatchObject({ mutex: 'suzuki-kasami', generation: 2 });
  });
});

describe('without heartbeats, a switch reaches', () => {
  it.each([
    ['a follower that restarts', '10s restart kmc'],
    ['a leader that restarts', '10s restart master'],
    ['a node that was down', '4s kill kmc --for 6s'],
    ['a node that was cut off', '4s partition kmc/mit,tapmi,sols,master --for 6s'],
  ])('%s', (_, fault) => {
    const result = run({ span: '25s', timeline: ['5s switch --clock cristian', fault] });
    expectRecovery(result);
    expect(nodesWith(result, 'cristian.read', 15)).toEqual([1, 2, 3, 4]);
  });
});

it('after a switch from timed to safe Bully, the highest node takes over when it returns', () => {
  const timeline = ['3s kill master --for 15s', '8s switch --election bully --mode safe'];
  const result = run({ election: 'timed', span: '30s', timeline });
  expectRecovery(result);
  expect(eventsOf(result, 'election.elected').at(-1)).toMatchObject({ leader: 5 });
});

it('Hirschberg-Sinclair elects a leader among ten nodes with 10 % loss', () => {
  const result = run({ nodes: 10, election: 'hirschberg-sinclair', loss: 0.1, span: '40s' });
  const followers = eventsOf(result, 'election.elected').filter(({ leader }) => leader === 10);
  expect(new Set(followers.map(({ node }) => node)).size).toBe(10);
  expect(verdictsOf(result).filter(isFailure)).toEqual([]);
});
