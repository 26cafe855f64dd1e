/** The lock metrics that a node derives from its own events. */
import { expect, it } from 'vitest';
import { createMeters } from '../../../../services/common/metrics.ts';
import { MutexMeter } from '../../../../services/node/metrics/mutex-meter.ts';
import { labelsOf } from '../../../../shared/runtime/metrics/kinds.ts';

it("shows the node's lock state, and counts entries under the current algorithm", async () => {
  const labels = labelsOf('member', { clock: 'berkeley', mutex: 'lamport' });
  const meters = createMeters('member', { ...labels, peers: [], members: [], rules: [] });
  const meter = new MutexMeter(['lamport'], meters);
  const states = async () =>
    [...(await meters.text()).matchAll(/lockstep_mutex_state\{state="(\w+)"\} 1/g)].map(([, state]) => state);
  expect(await states()).toEqual(['idle']);

  meter.observe({ kind: 'mutex.requested' });
  expect(await states()).toEqual(['wanted']);
  meter.observe({ kind: 'mutex.entered' });
  expect(await states()).toEqual(['held']);
  meter.observe({ kind: 'mutex.exited' });
  expect(await states()).toEqual(['idle']);
  expect(await meters.text()).toContain('lockstep_mutex_entries_total{algorithm="lamport"} 1');

  meter.observe({ kind: 'mutex.requested' });
  meters.setLabels(labelsOf('member', { clock: 'berkeley', mutex: 'raymond' }));
  meter.switchTo(['raymond'], 1);
  expect(await states()).toEqual(['idle']);
  meter.observe({ kind: 'mutex.entered' });
  expect(await meters.text()).toContain('lockstep_mutex_entries_total{algorithm="raymond"} 1');
});

it('keeps the lock state across an unrelated switch, and resets it if the lock changes', async () => {
  const meters = createMeters('member', {
    ...labelsOf('member', { clock: 'berkeley', mutex: 'lamport' }),
    peers: [],
    members: [],
    rules: [],
  });
  const meter = new MutexMeter(['lamport'], meters);
  const states = async () =>
    [...(await meters.text()).matchAll(/lockstep_mutex_state\{state="(\w+)"\} 1/g)].map(([, state]) => state);
  meter.observe({ kind: 'mutex.requested' });
  meter.switchTo(['lamport'], 0);
  expect(await states()).toEqual(['wanted']);
  meter.observe({ kind: 'mutex.entered' });
  meter.switchTo(['lamport'], 0);
  expect(await states()).toEqual(['held']);
  // The lock was off in between, and this node missed that switch.
  meter.switchTo(['lamport'], 2);
  expect(await states()).toEqual(['idle']);
  meter.observe({ kind: 'mutex.requested' });
  // Two leaders gave the same generation to different locks.
  meter.switchTo(['maekawa'], 2);
  expect(await states()).toEqual(['idle']);
});
