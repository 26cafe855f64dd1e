import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readConfig } from '../../../../services/common/config/node-config.ts';
import { waitWhileKilled, writeKillMarker } from '../../../../services/node/control/kill-marker.ts';
import { createLocalCluster } from '../../../helpers/integration/node/local-cluster.ts';
import { controlDisk } from '../../../helpers/unit/controlled-disk.ts';

it.each([
  [0, []],
  [Number.POSITIVE_INFINITY, ['down.json']],
])('starts when the kill expires, with its marker held for %d ms', async (ms, left) => {
  const cluster = await createLocalCluster('1');
  onTestFinished(() => cluster.close());
  const disk = controlDisk();
  const { config } = readConfig(cluster.env(1, { STATE_DIR: disk.folder }));
  const log = { warn: vi.fn(), info: vi.fn() };
  writeKillMarker(disk.folder, 60e6);
  disk.refusesUntilMs = ms;
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const started = waitWhileKilled(config, log);
  // If the container is killed now, its next process runs the node.
  expect(readdirSync(disk.folder)).toEqual(left);
  await vi.advanceTimersByTimeAsync(60_000);
  vi.useRealTimers();
  await started;
  expect(readdirSync(disk.folder)).toEqual(left);
  expect(log.warn.mock.calls.slice(1)).toEqual(left.map(() => [expect.stringContaining('EPERM')]));
});
