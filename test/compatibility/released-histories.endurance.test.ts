/**
 * Each release is extracted from git and writes the history of every scenario it has. This build must open all of them.
 */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { sha256 } from '../helpers/released-files.ts';
import { expectFullyReadable } from '../helpers/released-history.ts';
import { extractRelease } from '../helpers/released-source.ts';
import { isSince, releases } from '../helpers/releases.ts';
import { lockstep } from '../helpers/run-command.ts';

/** Returns their folder, which is kept for the next run. */
async function writeHistories(commit: string): Promise<string> {
  const cwd = extractRelease(commit);
  const writer = fileURLToPath(new URL('../helpers/write-histories.ts', import.meta.url));
  if (!existsSync(join(cwd, 'histories/verdicts.json'))) await promisify(execFile)(process.execPath, [writer], { cwd });
  return join(cwd, 'histories');
}

/** From each of these releases on, `shared/simulation/replay/replay.ts` reads a history by other rules. */
const newRules = ['0.2.0', '0.5.0', '0.6.0', '0.7.0'];

/** Two histories have the same key if they differ only in the release's number, and are read by the same rules. */
function keyOf(commit: string, path: string): string {
  const text = readFileSync(path, 'utf8').replace(/"release":"[^"]*"/, '');
  return `${newRules.findLast((version) => isSince(commit, version))} ${sha256(text)}`;
}

const readable = new Set<string>();

const violationsIn = (verdicts) =>
  verdicts.flatMap(({ rule, verdict }) => (['holds', 'at-risk'].includes(verdict) ? [] : [`${rule} ${verdict}`]));

/** Releases before 0.4.0 gave `at-risk` for a follower that is overdue at the end, although that is a violation. */
const overdue = { holdover: ['clock.progress expected-violation'] };

it.for(releases)(
  'opens the history of every scenario of $commit',
  { timeout: 900_000 },
  async ({ commit, scenarios }) => {
    const hasTodaysEvents = isSince(commit, '0.1.0');
    const corrected = isSince(commit, '0.4.0') ? {} : overdue;
    const folder = await writeHistories(commit);
    const recorded = Object.entries(JSON.parse(readFileSync(join(folder, 'verdicts.json'), 'utf8')));
    expect(recorded).toHaveLength(scenarios);
    for (const [index, [name, verdicts]] of recorded.entries()) {
      const path = join(folder, `${name}.jsonl`);
      const key = keyOf(commit, path);
      // The first is always read, because the key leaves out the release's number.
      if (index === 0 || !readable.has(key)) await expectFullyReadable(path);
      readable.add(key);
      if (!hasTodaysEvents) continue;
      // With its scenario, a history of version 2 or later shows the same violations as it did then.
      const replayed = JSON.parse((await lockstep('replay', path, '--of', name, '--json')).out);
      expect(violationsIn(replayed.verdicts), name).toEqual([...violationsIn(verdicts), ...(corrected[name] ?? [])]);
    }
  },
);
