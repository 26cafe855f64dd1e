/**
 * Each release is extracted from git and writes the history of every scenario it has. This build must open all of them.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { expectFullyReadable } from '../helpers/released-history.ts';
import { isSince, releases } from '../helpers/releases.ts';
import { lockstep } from '../helpers/run-command.ts';

const execute = promisify(execFile);
const root = join(import.meta.dirname, '../..');

async function checkOut(commit) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-release-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await execute('git', ['archive', '--output', join(folder, 'source.tar'), commit], { cwd: root }).catch((error) =>
    expect.fail(`This test needs commit ${commit}. In a shallow clone, run git fetch --unshallow.\n${error.message}`),
  );
  await execute('tar', ['xf', 'source.tar'], { cwd: folder });
  await execute('npm', ['ci', '--omit=dev', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder });
  const run = async (...args) =>
    JSON.parse((await execute(process.execPath, ['services/lab/main.ts', ...args, '--json'], { cwd: folder })).stdout);
  return { folder, run };
}

/** Releases before 0.4.0 gave `at-risk` for a follower that is overdue at the end, although that is a violation. */
const overdue = { holdover: ['holdover clock.progress expected-violation'] };

it.for(releases)(
  'opens the history of every scenario of $commit',
  { timeout: 900_000 },
  async ({ commit, scenarios: count }) => {
    const hasTodaysEvents = isSince(commit, '0.1.0');
    const corrected = isSince(commit, '0.4.0') ? {} : overdue;
    const { folder, run } = await checkOut(commit);
    const { scenarios } = await run('scenarios');
    expect(scenarios).toHaveLength(count);
    const pathOf = (name) => join(folder, `${name}.jsonl`);
    const write = (scenario) => scenario && run('run', scenario.name, '--history', pathOf(scenario.name));
    let written = write(scenarios[0]);
    for (const [index, { name }] of scenarios.entries()) {
      const path = pathOf(name);
      const { verdicts } = await written;
      // The release writes the next history while this one is read.
      written = write(scenarios[index + 1]);
      await expectFullyReadable(path);
      if (!hasTodaysEvents) continue;
      // With its scenario, a history of version 2 or later shows the same violations as it did then.
      const violations = (found) =>
        found.flatMap(({ rule, verdict }) =>
          ['holds', 'at-risk'].includes(verdict) ? [] : [`${name} ${rule} ${verdict}`],
        );
      expect(violations(JSON.parse((await lockstep('replay', path, '--of', name, '--json')).out).verdicts)).toEqual([
        ...violations(verdicts),
        ...(corrected[name] ?? []),
      ]);
    }
  },
);
