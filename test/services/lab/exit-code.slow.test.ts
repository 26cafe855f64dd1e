/**
 * The exit code of a checked run is 0 if the invariants held, and 1 for a bug. Scripts and automatic grading rely on
 * it.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { exitCodeOf } from '../../../services/lab/commands/experiments/simulate-runs.ts';
import { runLab } from '../../../services/lab/program.ts';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function exitCode(...argv: readonly string[]): Promise<unknown> {
  vi.spyOn(console, 'log').mockReturnValue();
  vi.spyOn(console, 'error').mockReturnValue();
  return (await runLab(argv, { out: () => undefined, err: () => undefined }, {})) ?? process.exitCode;
}

it.each([
  [['run', 'berkeley-four'], 0],
  [['simulate', '--clock', 'cristian'], 0],
  [['simulate', '--election', 'bully'], 0],
])('%j exits with %i', async (argv, code) => expect(await exitCode(...argv)).toBe(code));

it('the replay of a run with an expected violation exits with 0, like the run itself', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const recorded = join(folder, 'run.jsonl');
  expect(await exitCode('run', 'split-classic', '--history', recorded)).toBe(0);
  expect(await exitCode('replay', recorded)).toBe(0);
  expect(vi.mocked(console.log).mock.lastCall?.[0]).toContain('(expected-violation):\n  election.one-leader');
  expect(vi.mocked(console.log).mock.lastCall?.[0]).not.toContain('NOT MET');
  expect(await exitCode('replay', recorded, '--of', 'split-classic')).toBe(0);
  expect(await exitCode('replay', recorded, '--of', 'berkeley-four')).toBe(1);
});

it.each([
  ['holds', 0],
  ['at-risk', 0],
  ['expected-violation', 0],
  ['inconclusive', 1],
  ['bug', 1],
] as const)('verdicts that include %s give the exit code %i', (verdict, code) =>
  expect(exitCodeOf([{ verdict: 'holds' }, { verdict }])).toBe(code),
);
