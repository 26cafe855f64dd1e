/** The waits in the state that the console sends. `waits.slow.test.ts` draws random runs. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { findDeadlock } from '../../../../services/web/data/analysis/conditions.ts';
import { sourceOf } from '../../../../services/web/views/lock/source.ts';
import { locks } from '../../../../shared/algorithms/locks/index.ts';
import { toLogSentence } from '../../../../shared/monitor/sentences/events.ts';
import { describeLockStep } from '../../../../shared/monitor/sentences/lock.ts';
import { describeWaits, explainWaits } from '../../../../shared/monitor/sentences/waits.ts';
import { storeAfterFile } from '../../../helpers/browser/simulated-store.ts';

const file = (span, mutex, timeline, ...more) =>
  [
    ...['lockstep: 5', 'name: a', 'nodes: [a, b, c, d]', 'election: bully', `span: ${span}`],
    ...[`mutex: { ${mutex} }`, `timeline: [${timeline}]`, ...more],
  ].join('\n');
const waitingFor = ({ nodes }) => Object.fromEntries(nodes.map(({ name, mutex }) => [name, mutex?.waitingFor]));

afterEach(() => vi.restoreAllMocks());

describe("under Raymond's lock", () => {
  const line = 'algorithm: raymond, tree: line, hold: 2s';

  it('a node waits for its neighbour in the direction of the token', () => {
    const { state } = storeAfterFile(file('3s', line, '2s enter a, 2.5s enter d, 2.6s enter c'));
    expect(waitingFor(state)).toEqual({ a: [], b: [], c: ['b'], d: ['c'] });
    expect(state.mutex).toMatchObject({ tokenAt: 'a', waits: [{ from: [] }, { from: [] }] });
  });

  it('the two ends of the link that the token crosses are no deadlock', () => {
    // The token leaves d at 9 s, and d then asks for it back.
    const { state } = storeAfterFile(file('9.9s', line, '8s enter c, 9.1s enter d', 'delay: 1s'));
    expect(waitingFor(state)).toMatchObject({ c: ['d'], d: ['c'] });
    expect(findDeadlock(state, () => 0, 9.9e6)).toBeUndefined();
  });
});

it('gives only recorded facts for a lock without an explanation', () => {
  vi.spyOn(locks.maekawa, 'explanation', 'get').mockReturnValue(undefined);
  const { state } = storeAfterFile(file('6s', 'algorithm: maekawa', '2s kill a, 3s enter b'));
  expect(state.mutex).toMatchObject({ waits: [], obstacle: { until: 'message', isCertain: false } });
  expect(explainWaits(state.mutex)).toEqual(['b has waited for the lock for 3 s.', 'Active fault: a is down.']);
});

it.each([
  ['', true, []],
  [', 4s kill c', false, []],
  [', "4s partition c/a,b,d"', false, ['partition']],
  [', "3.2s lose c 0.1", 4s heal', true, []],
  [', "3.2s lose c 0.1 --for 1s"', true, []],
])('keeps the obstacle of a crashed holder%s, and says whether its end is certain', (more, isCertain, linkFaults) => {
  const { state } = storeAfterFile(file('5s', 'algorithm: central, hold: 1s', `2.5s enter a, 3s kill a${more}`));
  expect(state.mutex).toMatchObject({ linkFaults, obstacle: { until: 'restart', nodes: ['a'], isCertain } });
});

it('gives the same reason for a reclaim as the log, also after an earlier restart', () => {
  const timeline = '2s kill a, 3s restart a, 4s enter a, 4.5s pause a';
  const { store, nowUs, nameOf } = storeAfterFile(
    file('6s', 'algorithm: central, hold: 1s, onCrash: suspect', timeline),
  );
  const step = sourceOf(store).recoveriesBetween(4e6, nowUs)[0];
  const event = store.events.between(4e6, nowUs).find(({ kind }) => kind === 'mutex.reclaimed');
  expect(describeLockStep(step, nameOf)).toMatch(/seemed to be down/);
  expect(toLogSentence(event, nameOf).text).toMatch(/seems to be down/);
});

it('counts the waits of a large cluster that it does not name', () => {
  const waits = Array.from({ length: 50 }, (_, i) => ({ node: `p${i}`, message: 'GRANT', from: [`p${i + 1}`] }));
  expect(describeWaits(waits).slice(3)).toEqual(['p3 is waiting for GRANT from p4', '46 more nodes are waiting']);
});

it('makes no promise if it is not certain what ends the wait', () => {
  const waits = [{ node: 'd', message: 'RELEASE', from: ['a'] }];
  expect(
    explainWaits({ waits, obstacle: { until: 'restart', nodes: ['a'], state: 'down', isCertain: false } }),
  ).toEqual(['d is waiting for RELEASE from a, which is down.']);
});
