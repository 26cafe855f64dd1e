/** A lasting suspicion of a running member is a bug only if nothing kept its heartbeats from arriving. */
import { expect, it } from 'vitest';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { createMonitor, fakeNodeOf } from '../../helpers/unit/fake-nodes.ts';
import { isUnexplainedViolation } from '../../helpers/verdicts.ts';

/** kmc and master suspect mit from 5 s on. `disturb` runs at 4 s. */
function verdictAfter(
  disturb: (mit: ReturnType<typeof fakeNodeOf>, monitor: Monitor) => unknown,
  isPaused = false,
  monitor = createMonitor(),
) {
  const [kmc, mit, master] = [fakeNodeOf(monitor, 'kmc'), fakeNodeOf(monitor, 'mit'), fakeNodeOf(monitor, 'master')];
  for (const member of [kmc, mit, master]) {
    member.hello();
    member.event('node.started', { trueUs: 10_000, name: member.node.name, role: 'member' });
    member.sendSegment({ trueUs: 10_000 });
  }
  const verdicts = new Set<string>();
  for (let at = 500_000; at <= 200e6; at += 500_000) {
    for (const member of isPaused && at > 4e6 ? [kmc, master] : [kmc, mit, master]) member.upto(at);
    if (at === 4e6) disturb(mit, monitor);
    if (at === 5e6)
      for (const member of [kmc, master]) member.event('heartbeat.suspected', { peer: 2, silent: 1e6, why: 'silent' });
    const found = monitor.tick(at).state.verdicts.find(({ rule }) => rule === 'detector.suspicions');
    if (found !== undefined && isUnexplainedViolation(found)) verdicts.add(found.verdict);
  }
  return verdicts.has('bug') ? 'bug' : verdicts.has('inconclusive') ? 'inconclusive' : 'no bug';
}

it('is a bug without a fault', () => expect(verdictAfter(() => undefined)).toBe('bug'));

it.each([
  ['stays open', () => undefined],
  ['times out', (mit, monitor) => monitor.handleDisconnect(mit.node, false)],
  ['is refused', (mit, monitor) => monitor.handleDisconnect(mit.node)],
] satisfies [string, Parameters<typeof verdictAfter>[0]][])(
  'is no bug during an endless pause, if the connection %s',
  (_, disturb) => expect(verdictAfter(disturb, true)).toBe('no bug'),
);

it.each([
  ['partition', [1, 5], '', null, 'no bug'],
  ['lose', [], '1 heartbeat.beat', 600e6, 'no bug'],
  ['delay', [], 'constant:5000000us', 600e6, 'no bug'],
  ['hold', [], '', 600e6, 'no bug'],
  ['partition', [1], '', null, 'bug'],
  ['lose', [], '1 heartbeat.beat', 2e6, 'bug'],
  ['lose', [], '1 bully.ok', 600e6, 'bug'],
  ['lose', [], '1 heartbeat.beat number 1', 600e6, 'bug'],
  ['duplicate', [], '0.5', 600e6, 'bug'],
])('after %s on the links to %j (%s) for %s us: %s', (verb, to, how, lasts, expected) =>
  expect(verdictAfter((mit) => mit.event('link.shaped', { verb, to, how, lasts }))).toBe(expected),
);

it('is a bug after the links are healed', () => {
  const healed = verdictAfter((mit) => {
    mit.event('link.shaped', { verb: 'partition', to: [1, 5], how: '', lasts: null });
    mit.event('link.shaped', { verb: 'heal', to: [], how: '', lasts: null });
  });
  expect(healed).toBe('bug');
});
