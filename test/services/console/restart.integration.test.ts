/** The record of a run under `lockstep up`, through a restart of the console and one of the whole cluster. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { formatPart } from '../../../services/console/runs/format.ts';
import { fetchJournal } from '../../../services/lab/client/journal-client.ts';
import { runLockstep, up } from '../../helpers/integration/lab/command-line.ts';
import { hasFileModes } from '../../helpers/platform.ts';
import { readReleasedLines } from '../../helpers/released-files.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

const headingsIn = (html) => [...html.matchAll(/<h2>(\d+\. .*?)<\/h2>/g)].map(([, text]) => text);

/** The sample is of a simulated cluster, so it needs the id of a real run. */
function storeReleasedRun(folder) {
  const id = '20200101T000000000Z-00000000';
  const lines = readReleasedLines('0.16.0/stored-run.jsonl').map(({ crc, ...line }) =>
    formatPart(line.run === undefined ? line : { ...line, run: { ...line.run, id } }),
  );
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(join(folder, `${id}.jsonl`), lines.join(''));
}

it('continues the run after a restart of the console, and exports it after one of the cluster', async () => {
  const folder = temporaryFolder();
  const data = temporaryFolder();
  const env = { TMPDIR: folder, TEMP: folder, XDG_DATA_HOME: data, RUNS_DIR: '', SETTLE_MS: '0' };
  const first = await up([], env);
  const lockstep = async (...args) => {
    const { out, err } = await runLockstep(args, env);
    expect(err).toBe('');
    return out;
  };
  const until = (matches) => expect.poll(async () => matches((await fetchJournal(first)).journal)).toBeTruthy();
  const isLedBy = (id) => (journal) =>
    journal.lastAt('election')?.isOver && `${journal.lastAt('election').winners}` === `${id}`;
  const oneLeader = ({ verdicts }) => verdicts.find(({ rule }) => rule === 'election.one-leader');

  await until((journal) => isLedBy(5)(journal) && journal.lastAt('convergence').togetherUs !== null);
  await lockstep('kill', 'master');
  await until(isLedBy(4));
  await lockstep('restart', 'master');
  await until(isLedBy(5));
  await lockstep('partition', 'kmc,mit/tapmi,sols,master');
  await first.until((state) => oneLeader(state).isViolated);
  // The next console sends the partition to the nodes again.
  await lockstep('restart', 'console');
  await until(({ run }) => run?.gaps.length === 1);
  await first.until(({ faults, nodes }) => faults.length === 1 && nodes.every(({ up }) => up));
  await lockstep('heal');
  await until((journal) => journal.lastAt('partition').isOver);
  await lockstep('kill', 'kmc');
  await until(({ changes }) => changes.some(({ kind, nodes }) => kind === 'crashed' && nodes.includes(1)));
  const { journal: before } = await fetchJournal(first);
  const violation = oneLeader(await first.state());
  expect((await runLockstep(['export', '--report', '--previous'], env)).err).toContain('no earlier run');

  await lockstep('restart', 'console');
  await first.until(({ verdicts }) => verdicts.some(({ rule, isViolated }) => rule === violation.rule && isViolated));
  await lockstep('restart', 'kmc');
  await until(({ changes }) => changes.some(({ kind, nodes }) => kind === 'restarted' && nodes.includes(1)));
  const { journal: after } = await fetchJournal(first);
  expect(after.run).toEqual({ id: before.run.id, gaps: [...before.run.gaps, expect.anything()] });
  const kinds = after.changes.map(({ kind }) => kind);
  expect(kinds.filter((kind) => ['partitioned', 'healed'].includes(kind))).toEqual(['partitioned', 'healed']);
  expect(after.episodes).toEqual(expect.arrayContaining(before.episodes.filter(({ isOver }) => isOver)));
  const listStarts = (entries) => entries.map(({ kind, fromUs }) => `${kind} ${fromUs}`);
  for (const list of ['episodes', 'changes']) {
    const old = after[list].filter(({ fromUs }) => fromUs <= before[list].at(-1).fromUs);
    expect(listStarts(old)).toEqual(listStarts(before[list]));
  }
  expect(after.lastAt('convergence', before.episodes[0].toUs).togetherUs).toBe(
    before.lastAt('convergence', before.episodes[0].toUs).togetherUs,
  );
  expect(oneLeader(JSON.parse(await lockstep('status', '--json')))).toMatchObject({
    verdict: violation.verdict,
    finding: violation.finding,
  });
  const report = await lockstep('export', '--report');
  expect(report).toContain('The console restarted');
  expect(report).not.toContain('The recording began after');

  first.signal('SIGINT');
  await first.finished;
  // The temporary folder loses all that this cluster left, and has only a run of 0.16.0.
  const privateFolder = dirname(first.folder);
  rmSync(privateFolder, { recursive: true });
  storeReleasedRun(join(privateFolder, 'runs-8080'));
  const second = await up([], env);
  await second.until(({ leader }) => leader === 'master');
  const elections = (html) => headingsIn(html).filter((heading) => heading.includes('Election'));
  const previous = elections(await lockstep('export', '--report', '--previous'));
  expect(previous.slice(0, elections(report).length)).toEqual(elections(report));
  expect(previous.length).toBeGreaterThanOrEqual(4);
  await expect.poll(async () => (await fetchJournal(second)).journal.run?.gaps).toEqual([]);
  expect(await lockstep('export', '--report', '--previous', '2')).toMatch(/master crashed.*sols crashed.*tapmi won/s);
  expect((await runLockstep(['export', '--report', '--previous', '3'], env)).err).toMatch(
    /1 .*5 members.*master crashed.*partitioned.*\n +2 .*master crashed.*sols crashed/,
  );
  const runs = second.runsFolder;
  expect([runs, dirname(runs)]).toEqual([first.runsFolder, join(data, 'lockstep', 'runs')]);
  await expect.poll(() => readdirSync(runs).filter((name) => name.endsWith('.jsonl'))).toHaveLength(3);
  if (hasFileModes) expect(statSync(runs).mode & 0o777).toBe(0o700);
}, 180_000);

it('warns once in the terminal if it cannot store the run, also with a second console', async () => {
  const file = join(temporaryFolder(), 'file');
  writeFileSync(file, '');
  const cluster = await up(['--nodes', '1'], { XDG_DATA_HOME: file, RUNS_DIR: '' });
  const countLogged = () =>
    readFileSync(join(cluster.folder, 'console.log'), 'utf8').split('cannot be stored').length - 1;
  await expect.poll(countLogged).toBe(1);
  expect(await cluster.lockstep('restart', 'console')).toMatchObject({ code: 0 });
  await expect.poll(countLogged).toBe(2);
  await cluster.until(({ leader }) => leader !== null);
  cluster.signal('SIGINT');
  const { err } = await cluster.finished;
  expect(err.split('\n').filter((line) => line.includes('cannot be stored'))).toEqual([
    expect.stringContaining(cluster.runsFolder),
  ]);
});
