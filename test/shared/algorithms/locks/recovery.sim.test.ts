/**
 * Once a fault has ended, a lock must serve every request and be exclusive again. These tests read the history, because
 * a checker may explain a violation by the fault.
 */
import { expect, it } from 'vitest';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

interface Outcome {
  /** For each node, the times of its entries, in seconds. */
  readonly entries: Readonly<Record<string, readonly number[]>>;
  /** The times of the entries that found another node inside. */
  readonly overlaps: readonly number[];
  readonly history: readonly HistoryEvent[];
}

function play(mutex: object, timeline: readonly string[], fields: object = {}): Outcome {
  const scenario = scenarioOf({
    nodes: ['a', 'b', 'c'],
    span: '10s',
    delay: 'constant:5ms',
    mutex,
    timeline,
    ...fields,
  });
  const history: HistoryEvent[] = [];
  createScenarioSimulator(scenario, { seed: scenario.seed, observe: (event) => history.push(event) }).run(
    scenario.span,
  );
  const entries: Record<string, number[]> = Object.fromEntries(scenario.nodes.map(({ name }) => [name, []]));
  const overlaps: number[] = [];
  const inside = new Set<number>();
  for (const { kind, node, trueUs } of history) {
    if (kind === 'mutex.exited' || kind === 'node.stopped') inside.delete(node);
    if (kind !== 'mutex.entered') continue;
    if (inside.size > 0) overlaps.push(trueUs / 1e6);
    inside.add(node);
    entries[scenario.nodes.find(({ id }) => id === node)?.name ?? '']?.push(trueUs / 1e6);
  }
  return { entries, overlaps, history };
}

const tokenLocks = ['token-ring', 'suzuki-kasami', 'raymond'];

it.each(tokenLocks)('%s keeps its token through a partition between two followers', (algorithm) => {
  const timeline = ['2s enter a', '2.2s enter b', '2.4s partition a/b 3s', '7s enter c'];
  const { entries, overlaps } = play({ algorithm, onCrash: 'suspect', hold: '500ms', tree: 'line' }, timeline);
  expect([entries.b?.length, entries.c?.length, overlaps]).toEqual([1, 1, []]);
});

it.each(tokenLocks)('%s replaces a token that a follower sent to a node whose restart it noticed late', (algorithm) => {
  const timeline = ['2s enter a', '2.2s enter b', '2.3s lose b:a 1 600ms', '2.35s restart b', '5s enter c'];
  const { entries, overlaps } = play({ algorithm, hold: '800ms', tree: 'line' }, timeline);
  expect([entries.c?.length, overlaps]).toEqual([1, []]);
});

it.each(['token-ring', 'suzuki-kasami'])(
  '%s replaces a token that a follower sent to a node whose crash it noticed late',
  (algorithm) => {
    const timeline = ['0s delay b:a constant:700ms', '3s enter a', '3.2s enter b', '4.1s kill b', '7s enter c'];
    const { entries, overlaps } = play({ algorithm, hold: '2s' }, timeline, { span: '12s' });
    expect([entries.c?.length, overlaps]).toEqual([1, []]);
  },
);

it.each(tokenLocks)('%s does not multiply its token on fair-loss links that duplicate every message', (algorithm) => {
  const mutex = { algorithm, links: 'fair-loss', think: '200ms', hold: '10ms' };
  const { history } = play(mutex, ['2s duplicate all 1 2s'], { nodes: 5, span: '5s', delay: 'exponential:15ms' });
  expect(
    history.filter((event) => event.kind === 'message.sent' && event.message.kind === `${algorithm}.token`).length,
  ).toBeLessThan(500);
});

it('suzuki-kasami lets a duplicated token rest when no node wants it', () => {
  const timeline = ['2s duplicate c:a 1 200ms', '2s enter a', '2.01s enter b', '2.01s enter c'];
  const { history } = play({ algorithm: 'suzuki-kasami', links: 'fair-loss', hold: '1ms' }, timeline, {
    delay: 'exponential:15ms',
  });
  expect(
    history.filter(
      (event) => event.trueUs > 3e6 && event.kind === 'message.sent' && event.message.kind === 'suzuki-kasami.token',
    ),
  ).toEqual([]);
});

const skippingLocks = ['lamport', 'ricart-agrawala', 'roucairol-carvalho'];

it.each(
  skippingLocks.flatMap((algorithm) => ['ab', 'ba'].map(([first, second]) => [algorithm, first, second] as const)),
)('%s: %s enters during a partition, and a request of %s after the partition waits', (algorithm, first, second) => {
  const timeline = ['2s partition a/b 2s', `3.5s enter ${first}`, `4.5s enter ${second}`];
  const { entries, overlaps } = play({ algorithm, onCrash: 'suspect', hold: '2s' }, timeline, { nodes: ['a', 'b'] });
  expect([entries.a?.length, entries.b?.length, overlaps]).toEqual([1, 1, []]);
});

it.each(skippingLocks)('%s waits for a node that entered before it had ever heard its peer', (algorithm) => {
  const timeline = ['0s partition a:b 4s', '3.5s enter b', '4.5s enter a'];
  const { entries, overlaps } = play({ algorithm, onCrash: 'suspect', hold: '2s' }, timeline, { nodes: ['a', 'b'] });
  expect([entries.a?.length, entries.b?.length, overlaps]).toEqual([1, 1, []]);
});

it.each(['lamport', 'ricart-agrawala'])(
  '%s does not count the reply to a request that skipped it for the next request',
  (algorithm) => {
    const answer = algorithm === 'lamport' ? 'lamport.ack' : 'ricart-agrawala.reply';
    const faults = ['2s lose b:a 1 2s --message heartbeat.beat', `3.4s lose b:a 1 800ms --message ${answer}`];
    const timeline = [...faults, '3.5s enter a', '4.1s enter b', '4.15s enter a'];
    const { entries, overlaps } = play({ algorithm, onCrash: 'suspect', hold: '400ms' }, timeline, {
      nodes: ['a', 'b'],
    });
    expect([entries.a?.length, entries.b?.length, overlaps]).toEqual([2, 1, []]);
    expect(entries.b?.[0]).toBeLessThan(entries.a?.[1] ?? 0);
  },
);

it('lamport does not count the acknowledgement of a request that it repeated from inside for the next request', () => {
  const timeline = ['2s enter a', '2.76s restart b', '3.055s enter b', '3.07s enter a'];
  const { entries, overlaps } = play({ algorithm: 'lamport', hold: '860ms' }, timeline, {
    nodes: ['a', 'b'],
    delay: 'constant:100ms',
  });
  expect([entries.a?.length, entries.b?.length, overlaps]).toEqual([2, 1, []]);
});

it.each([{ algorithm: 'central' }, { algorithm: 'maekawa', quorums: [['a', 'c'], ['b', 'c'], ['c']] }])(
  '$algorithm takes its grant back from a crashed holder only with onCrash: suspect',
  (mutex) => {
    const timeline = ['2s enter a', '2.2s enter b', '2.4s kill a'];
    const entriesOfB = (onCrash: string): number | undefined =>
      play({ ...mutex, onCrash, hold: '1s' }, timeline).entries.b?.length;
    expect([entriesOfB('suspect'), entriesOfB('block')]).toEqual([1, 0]);
  },
);

it.each([
  { algorithm: 'central' },
  { algorithm: 'central-lease', lease: '10s' },
  { algorithm: 'maekawa', quorums: [['a', 'c'], ['b', 'c'], ['c']] },
])('$algorithm keeps the grant of a holder that falsely suspects the node that gave it', (mutex) => {
  const timeline = ['12s enter a', '12.2s enter b', '12.4s lose c:a 1 1500ms'];
  const { entries, overlaps } = play({ ...mutex, onCrash: 'suspect', hold: '3s' }, timeline, { span: '20s' });
  expect([entries.b?.length, overlaps]).toEqual([1, []]);
});
