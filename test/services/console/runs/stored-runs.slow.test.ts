/** Which runs a console keeps, continues and shows, and what a bad disk costs it. */
import fs, { readdirSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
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

function spyOnDisk(name) {
  const spy = vi.spyOn(fs.promises, name);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return spy;
}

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

const listIds = async ({ earlier }, isOperator = true) => (await earlier.list(isOperator)).map(({ id }) => id);

/** Adds files of these sizes, oldest first, and returns their names. */
function addFiles(folder, sizesMiB) {
  return sizesMiB.map((size) => {
    count += 1;
    const name = `${newRunId(new Date(count * 1_000))}.jsonl`;
    writeFileSync(join(folder, name), '');
    truncateSync(join(folder, name), size * 2 ** 20);
    utimesSync(join(folder, name), count, count);
    return name;
  });
}

it('keeps 20 runs, lists the earlier ones newest first, and leaves other files alone', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'mine.jsonl'), '');
  const stored = [];
  for (let i = 0; i < 22; i += 1) stored.push(await store(folder));
  const ids = stored.map(({ id }) => id);
  expect(readdirSync(folder).sort()).toEqual([...ids.slice(2).map((id) => `${id}.jsonl`), 'mine.jsonl']);
  const { earlier } = stored.at(-1);
  expect(await listIds({ earlier }, false)).toEqual(ids.slice(2, -1).reverse());
  expect((await earlier.read(ids[2], false)).journal.changes).toMatchObject([{ kind: 'started' }]);
  for (const id of [ids[1], 'mine', '../mine']) expect(await earlier.read(id, true)).toBeUndefined();
});

it.each([
  { sizesMiB: [16, 16, 16, 16, 16], kept: [1, 2, 3, 4] },
  { sizesMiB: [1, 1, 16, 16, 16, 16, 1], kept: [0, 1, 3, 4, 5, 6] },
])('leaves room for a full run within 80 MiB, beside $sizesMiB', async ({ sizesMiB, kept }) => {
  const folder = temporaryFolder();
  const names = addFiles(folder, sizesMiB);
  const { id } = await store(folder);
  expect(readdirSync(folder).sort()).toEqual([...kept.map((i) => names[i]), `${id}.jsonl`]);
});

it('shares its folder with a cluster that has run for longer than 20 others', async () => {
  const folder = temporaryFolder();
  const first = await store(folder);
  const [oldest] = addFiles(folder, Array(19).fill(0));
  const second = await store(folder, { recorded: { clock: 'cristian' } });
  expect(readdirSync(folder)).not.toContain(oldest);
  expect([await listIds(first), await listIds(second)]).toEqual([[second.id], [first.id]]);

  first.cluster.after(1, () => first.cluster.kill(5));
  first.cluster.run(5);
  await first.runs.close(first.monitor);
  expect(await second.earlier.list(true)).toMatchObject([{ members: 5, firstFaults: ['master crashed'] }]);
  rmSync(join(folder, `${second.id}.jsonl`));
  expect([await listIds(first), first.warnings, second.warnings]).toEqual([[], [], []]);
});

it('reads no file for a second list', async () => {
  const folder = temporaryFolder();
  const { id } = await store(folder);
  const started = await start(folder);
  const reading = spyOnDisk('readFile');
  expect([await listIds(started), reading.mock.calls]).toEqual([[id], []]);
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
  expect([await listIds({ earlier }, false), await listIds({ earlier })]).toEqual([isShown ? [id] : [], [id]]);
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
  expect([next.id, await listIds(next)]).toEqual([id, []]);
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

it.each(['ENOSPC', 'EROFS'])('warns once if the disk refuses with %s now and then', async (code) => {
  const { runs, monitor, warnings } = await store(temporaryFolder());
  const writing = spyOnDisk('writeFile');
  for (let i = 0; i < 2; i += 1) {
    writing.mockRejectedValueOnce(Object.assign(new Error(code), { code }));
    await runs.close(monitor);
    await runs.close(monitor);
  }
  expect([writing.mock.calls.length, warnings.length]).toEqual([4, 1]);
});

it('starts no second write while the disk is slow, and then writes all that it has missed', async () => {
  const folder = temporaryFolder();
  const { runs, monitor, cluster } = await start(folder);
  const { writeFile } = fs.promises;
  const disk = Promise.withResolvers();
  const slow = spyOnDisk('writeFile').mockImplementation((...args) => disk.promise.then(() => writeFile(...args)));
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
