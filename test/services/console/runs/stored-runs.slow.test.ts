/** Which runs a console keeps, continues and shows, and what a bad disk costs it. */
import fs, { readdirSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WallAnchor } from '../../../../services/common/wall-anchor.ts';
import { newRunId } from '../../../../services/console/runs/run-folder.ts';
import { StoredRuns } from '../../../../services/console/runs/stored-runs.ts';
import { wallTimeAt } from '../../../../shared/core/wall-clock.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { WatchedCluster } from '../../../helpers/swarm/watched-cluster.ts';

let count = 0;

/** Starts a cluster and its console. With `cluster`, it starts only a console. */
async function start(folder, { viewerToken, hosts = [], recorded = {}, cluster, wall = new WallAnchor() } = {}) {
  const watched = cluster ?? new WatchedCluster(1);
  const warnings = [];
  const settings = { cluster: watched.nodes, recorded, runtime: 'docker', access: { viewerToken, hosts } };
  const runs = new StoredRuns(folder, settings, wall, (text) => warnings.push(text));
  const last = await runs.open();
  count += 1;
  // The simulator gives the nodes of every cluster the same incarnations.
  const kept = { newId: newRunId(new Date(count * 1_000)), last: cluster && last };
  watched.after(0, () => {
    for (const { id } of watched.nodes) watched.start(id);
    watched.startConsole(kept);
  });
  const { monitor } = watched.run(3);
  return { runs, last, warnings, monitor, cluster: watched, earlier: runs.earlierThan(monitor) };
}

async function store(folder, options) {
  const started = await start(folder, options);
  await started.runs.close(started.monitor);
  return { ...started, id: started.monitor.journal.run.id };
}

it('keeps five runs, lists the earlier ones newest first, and leaves other files alone', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'mine.jsonl'), '');
  const stored = [];
  for (let i = 0; i < 7; i += 1) stored.push(await store(folder));
  const ids = stored.map(({ id }) => id);
  expect(readdirSync(folder).sort()).toEqual([...ids.slice(2).map((id) => `${id}.jsonl`), 'mine.jsonl']);
  const { earlier } = stored.at(-1);
  expect(earlier.list(false).map(({ id }) => id)).toEqual(ids.slice(2, -1).reverse());
  expect((await earlier.read(ids[2], false)).journal.changes).toMatchObject([{ kind: 'started' }]);
  for (const id of [ids[1], 'mine', '../mine']) expect(await earlier.read(id, true)).toBeUndefined();
});

it.each([
  [{ viewerToken: 'a' }, { viewerToken: 'a' }, true],
  [{ viewerToken: 'a' }, { viewerToken: 'b' }, false],
  [{ viewerToken: 'a' }, {}, false],
  [{}, { hosts: ['lab.example'] }, false],
])('shows a run with %j to a viewer of one with %j: %s', async (before, now, isShown) => {
  const folder = temporaryFolder();
  const { id } = await store(folder, before);
  const { earlier } = await start(folder, now);
  expect([earlier.list(false).length, earlier.list(true).length]).toEqual([Number(isShown), 1]);
  expect([await earlier.read(id, false), await earlier.read(id, true)].map(Boolean)).toEqual([isShown, true]);
});

it('continues only a run with its own configuration', async () => {
  const folder = temporaryFolder();
  const { id } = await store(folder, { recorded: { clock: 'cristian' } });
  await store(folder);
  expect((await start(folder, { recorded: { clock: 'cristian' } })).last.head.run.id).toBe(id);
  expect((await start(folder, { recorded: { clock: 'marzullo' } })).last).toBeUndefined();
});

it('keeps the times of day of a run if the computer slept between its consoles', async () => {
  const folder = temporaryFolder();
  const wall = new WallAnchor();
  const wallUs = wall.now() - 3_600e6;
  const { cluster, id } = await store(folder, { wall: { now: () => wallUs, jumps: [] } });
  const next = await store(folder, { cluster, wall });
  expect([next.id, next.earlier.list(true)]).toEqual([id, []]);
  const timeAt = (atUs) => wallTimeAt({ wallUs: wall.now(), wallJumps: wall.jumps }, atUs) - atUs;
  expect([timeAt(1e6), timeAt(5e6)].map((us) => Math.round((us - wallUs) / 1e6) + 0)).toEqual([0, 3_600]);
});

it('warns once if its folder cannot be used', async () => {
  const file = join(temporaryFolder(), 'file');
  writeFileSync(file, '');
  const { runs, monitor, warnings } = await store(file);
  await runs.close(monitor);
  expect(warnings).toEqual([expect.stringContaining(`${file} is not a directory`)]);
});

it('starts no second write while the disk is slow, and then writes all that it has missed', async () => {
  const folder = temporaryFolder();
  const { runs, monitor, cluster } = await start(folder);
  const { writeFile } = fs.promises;
  const disk = Promise.withResolvers();
  const slow = vi
    .spyOn(fs.promises, 'writeFile')
    .mockImplementation((...args) => disk.promise.then(() => writeFile(...args)));
  syncBuiltinESMExports();
  onTestFinished(() => {
    slow.mockRestore();
    syncBuiltinESMExports();
  });
  cluster.onTick = () => runs.update(monitor, cluster.sim.now());
  cluster.run(1);
  await expect.poll(() => slow.mock.calls.length).toBe(1);
  cluster.after(1, () => cluster.kill(5));
  cluster.run(10);
  expect([slow.mock.calls.length, monitor.snapshot.state.leader]).toEqual([1, 'sols']);
  disk.resolve();
  await runs.close(monitor);
  expect((await start(folder)).last.journal.lastAt('election').winners).toEqual([4]);
});
