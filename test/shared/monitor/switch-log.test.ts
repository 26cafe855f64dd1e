/** The switches that a console reports for saved histories. */
import { expect, it } from 'vitest';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import { cluster, fakeNodeOf } from '../../helpers/unit/fake-nodes.ts';

const choice = { election: 'ring', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: 'raymond' };

function consoleThatStartsAfter(number) {
  const monitor = new Monitor(cluster, 'processes', { rho: 200 }, undefined, undefined, {
    origin: { release: '0.2.0', config: {} },
  });
  const hello = {
    type: 'hello',
    bootId: 'a',
    name: 'kmc',
    role: 'member',
    incarnation: 1,
    trueUs: 9_000,
    setup: { number, ...choice },
    generation: 1,
  };
  monitor.handleFrame(monitor.nodes[0], hello, 9_000);
  return monitor;
}

it('has none for a cluster that was never switched', () =>
  expect(consoleThatStartsAfter(0).runInfo.switches).toEqual([]));

it('has the switch that a node announces, if its event is gone', () =>
  expect(consoleThatStartsAfter(2).runInfo.switches).toEqual([{ trueUs: 0, number: 2, generation: 1, ...choice }]));

it('has each switch once, with its time if a node still had the event', () => {
  const monitor = consoleThatStartsAfter(2);
  for (const name of ['kmc', 'mit']) {
    const node = fakeNodeOf(monitor, name);
    node.hello();
    node.event('node.switched', { trueUs: 5_000, number: 2, generation: 1, ...choice });
  }
  expect(monitor.runInfo.switches).toEqual([{ trueUs: 5_000, number: 2, generation: 1, ...choice }]);
});

it.each([
  ['raymond', true],
  ['lamport', false],
])('tells a restart of the lock from a switch: raymond, then %s', (mutex, isRestart) => {
  const { switches } = consoleThatStartsAfter(0);
  switches.observe({ trueUs: 5_000, number: 1, generation: 1, ...choice, mutex });
  expect(switches.endsWithLockRestart).toBe(isRestart);
});
