/** No test or tool stores a run in the user's own folder. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { systemEnvironment } from '../../tools/bench/checkout/checkout.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

it('gives every suite a temporary folder, which also reaches the clusters of a benchmark', () => {
  expect(dirname(process.env.RUNS_DIR)).toBe(tmpdir());
  expect(systemEnvironment().RUNS_DIR).toBe(process.env.RUNS_DIR);
});

it("replaces the user's own RUNS_DIR, and removes only its own folder", () => {
  const own = temporaryFolder();
  const script = `
    (await import('./tools/temporary-runs.ts')).useTemporaryRuns();
    fs.mkdirSync(process.env.RUNS_DIR);
    console.log(process.env.RUNS_DIR);`;
  const env = { ...process.env, RUNS_DIR: own };
  const folder = execFileSync(process.execPath, ['--eval', script], { env, encoding: 'utf8' }).trim();
  expect([dirname(folder), existsSync(folder), existsSync(own)]).toEqual([tmpdir(), false, true]);
});
