/** The file of a stored run, on a disk that is damaged, full or refuses. */
import fs, { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseRunFile, toClusterJournal } from '../../../../services/console/runs/format.ts';
import { RunWriter } from '../../../../services/console/runs/run-writer.ts';
import { writeRunReport } from '../../../../shared/teaching/report/report.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { hasFileModes } from '../../../helpers/platform.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';
import { factsOf, watchWithRestarts } from '../../../helpers/swarm/restarted-console.ts';

const lines = [
  [6, 'kill', 5],
  [10, 'start', 5],
  [14, 'kill', 5],
];
const watch = () => watchWithRestarts({ folder: temporaryFolder(), lines, endS: 20 });
const asJson = (value) => JSON.parse(JSON.stringify(value));
const read = (file) => parseRunFile(readFileSync(file, 'utf8'));

function reportOf(file) {
  const { journal, ...cluster } = toClusterJournal(file);
  return writeRunReport(captureRun(journal, cluster)).sections.join('');
}

it('gives back the journal, and only its owner can read it', async () => {
  const { journal, file } = await watch();
  expect(asJson(read(file).journal)).toEqual(asJson(journal));
  if (hasFileModes) expect(statSync(file).mode & 0o777).toBe(0o600);
});

it('loses only the line in which a byte is wrong, and says so', async () => {
  const { cluster, journal } = await watch();
  const file = join(temporaryFolder(), 'run.jsonl');
  await new RunWriter(file).write(cluster.monitor.stored, factsOf(cluster));
  const all = readFileSync(file, 'utf8').split('\n');
  const count = ({ episodes, changes }) => episodes.length + changes.length;
  for (const [i, line] of all.slice(0, -1).entries()) {
    if (line.startsWith('{"outline"') && i % 20 !== 0) continue;
    // The line is still JSON.
    const damaged = parseRunFile(
      all
        .with(
          i,
          line.replace(/\d/, (digit) => `${(Number(digit) % 9) + 1}`),
        )
        .join('\n'),
    );
    expect(count(journal) - count(damaged.journal), line).toBe(/^\{"(episodes|changes)"/.test(line) ? 1 : 0);
    expect(damaged.journal.run).toEqual({ id: 'run-1', gaps: [], isDamaged: true });
    expect(reportOf(damaged)).toContain('is damaged');
  }
});

it('opens if its first block is lost, or its last line is cut off', async () => {
  const { file, journal } = await watch();
  const bytes = readFileSync(file);
  const cut = parseRunFile(`${bytes.subarray(0, -50)}`);
  expect([cut.journal.run.isDamaged, cut.journal.episodes.length]).toEqual([undefined, journal.episodes.length]);
  writeFileSync(file, bytes.fill(0, 0, 4_096));
  const { code, out } = await lockstep('export', file, '--report');
  expect([code, out]).toEqual([0, expect.stringMatching(/is damaged.*sols won/s)]);
});

it('is refused if a later version wrote it, or if no head is left', async () => {
  const { file } = await watch();
  const text = readFileSync(file, 'utf8');
  for (const [changed, error] of [
    [text.replaceAll('"version":1', '"version":2'), 'is from a later version'],
    [text.replaceAll('"audience"', '"audienze"'), 'too damaged'],
  ]) {
    writeFileSync(file, changed);
    expect(await lockstep('export', file, '--report')).toMatchObject({ err: expect.stringContaining(error), out: '' });
  }
});

it('stays within its size, and then keeps the first and the newest episodes', async () => {
  const { cluster, journal } = await watch();
  const file = join(temporaryFolder(), 'run.jsonl');
  const maxBytes = 600_000;
  const writer = new RunWriter(file, maxBytes);
  const [first] = journal.episodes;
  const election = journal.lastAt('election');
  for (let i = 1; i <= 250; i += 1) {
    journal.putEpisode({ ...election, id: 1_000 + i, fromUs: election.fromUs + i });
    await writer.write(cluster.monitor.stored, factsOf(cluster));
    expect(statSync(file).size).toBeLessThanOrEqual(maxBytes);
  }
  const { episodes, droppedEpisodes } = read(file).journal;
  expect(episodes.map(({ id }) => id)).toEqual(expect.arrayContaining([first.id, 1_250]));
  expect(droppedEpisodes).toBeGreaterThan(0);
  expect(episodes.length + droppedEpisodes).toBe(journal.episodes.length);
});

it('keeps what it has while the disk is full, and catches up afterwards', async () => {
  const { cluster, journal, file } = await watch();
  const writer = new RunWriter(file);
  const write = () => writer.write(cluster.monitor.stored, factsOf(cluster));
  await write();
  const before = asJson(journal.episodes);
  const full = vi.spyOn(fs.promises, 'writeFile').mockImplementation(async (path, data, { flag }) => {
    writeFileSync(path, [data].flat().join('').slice(0, 40), { flag });
    throw Object.assign(new Error('full'), { code: 'ENOSPC' });
  });
  const restore = () => {
    full.mockRestore();
    syncBuiltinESMExports();
  };
  onTestFinished(restore);
  syncBuiltinESMExports();
  cluster.after(1, () => cluster.start(5));
  cluster.run(6);
  for (const _ of ['append', 'rewrite']) await expect(write()).rejects.toThrow('full');
  expect(readdirSync(join(file, '..'))).toEqual(['run.jsonl']);
  expect(read(file).journal.episodes).toEqual(before);
  restore();
  await write();
  expect(asJson(read(file).journal)).toEqual(asJson(journal));
});

it.each(['EBUSY', 'EPERM'])('appends once another program has released the file (%s)', async (code) => {
  const { cluster, journal, file } = await watch();
  const writer = new RunWriter(file);
  const write = () => writer.write(cluster.monitor.stored, factsOf(cluster));
  await write();
  const before = readFileSync(file, 'utf8');
  const refusal = Object.assign(new Error('held'), { code });
  const held = vi.spyOn(fs.promises, 'writeFile').mockRejectedValueOnce(refusal).mockRejectedValueOnce(refusal);
  syncBuiltinESMExports();
  onTestFinished(() => {
    held.mockRestore();
    syncBuiltinESMExports();
  });
  cluster.after(1, () => cluster.start(5));
  cluster.run(6);
  await write();
  expect(held.mock.calls.map(([path]) => path)).toEqual([file, file, file]);
  expect(readFileSync(file, 'utf8').startsWith(before)).toBe(true);
  expect(asJson(read(file).journal)).toEqual(asJson(journal));
});

it('is written again if its folder is removed', async () => {
  const { cluster, journal } = await watch();
  const folder = join(temporaryFolder(), 'runs');
  const writer = new RunWriter(join(folder, 'run.jsonl'));
  const write = () => writer.write(cluster.monitor.stored, factsOf(cluster));
  await write();
  rmSync(folder, { recursive: true });
  await write();
  expect(asJson(read(join(folder, 'run.jsonl')).journal)).toEqual(asJson(journal));
  if (hasFileModes) expect(statSync(folder).mode & 0o777).toBe(0o700);
});
