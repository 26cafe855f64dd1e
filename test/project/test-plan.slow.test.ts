import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parts } from '../tools/long/parts.ts';

const root = join(import.meta.dirname, '../..');
const read = (path) => readFileSync(join(root, path), 'utf8');
const { scripts } = JSON.parse(read('package.json'));

it('the parts name only scripts and files that exist', () => {
  const commands = parts.flatMap((part) => part.commands);
  expect(commands.filter(([script]) => !(script in scripts))).toEqual([]);
  expect(commands.flat().filter((arg) => arg.startsWith('test/') && !existsSync(join(root, arg)))).toEqual([]);
});

describe('test:long', () => {
  it('rejects an unknown part before it runs any, and lists the parts', () => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [join(root, 'test/tools/long/run.ts'), 'hours', 'huors'],
      {
        encoding: 'utf8',
      },
    );
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toContain('unknown part: huors\n');
    for (const { name } of parts) expect(stderr).toContain(`\n  ${name} `);
  });

  it('runs the named parts alone, continues after a failure, and prints the result and time of each', () => {
    const cwd = mkdtempSync(join(tmpdir(), 'lockstep-long-'));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    const fakes = { 'test:mutation': 'node -e "process.exit(1)" --', 'test:swarm': 'echo', 'test:matrix': 'echo' };
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts: fakes }));
    const args = [join(root, 'test/tools/long/run.ts'), 'matrix', 'hours', 'mutation'];
    const env = { ...process.env, SEED_DATE: '2027-01-31' };
    const { status, stdout } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
    const summary = Array.from(
      stdout.matchAll(/^(\S+) +(passed|FAILED) +\d+ min \d+ s$/gm),
      ([, name, result]) => `${name} ${result}`,
    );
    expect(summary).toEqual(['hours passed', 'mutation FAILED', 'matrix passed', 'total FAILED']);
    expect(stdout).toMatch(/SEED_DATE=2027-01-31 .* npm run test:long -- mutation\n$/);
    expect(status).toBe(1);
  });

  it('runs no browser beside another part', () => {
    const usesBrowser = ({ commands }) => commands.some(([script]) => /^test:(?:browser|engines)$/.test(script));
    expect(new Set(parts.filter(usesBrowser).map(({ load }) => load))).toEqual(new Set(['alone']));
  });

  it('lists every part for the nightly workflow, which provides what each needs', () => {
    const { stdout } = spawnSync(process.execPath, [join(root, 'test/tools/long/run.ts'), '--json'], {
      encoding: 'utf8',
    });
    const jobs = JSON.parse(stdout);
    expect(jobs.map(({ name }) => name)).toEqual(parts.map(({ name }) => name));
    const provided = read('.github/workflows/nightly.yml').match(/(?<=contains\(matrix\.needs, ')[^']+/g);
    expect(new Set(provided)).toEqual(new Set(jobs.flatMap(({ needs }) => needs)));
  });

  it('gives each day its own seeds, and goes through a list of fixed seeds in turn', async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const days = [];
    for (const date of ['2027-01-30', '2027-01-31', '2027-02-01']) {
      vi.stubEnv('SEED_DATE', date);
      days.push(await import(/* @vite-ignore */ `../tools/long/date.ts?day=${days.length}`));
    }
    expect(days.map(({ firstSeedOfDay }) => firstSeedOfDay - days[0].firstSeedOfDay)).toEqual([0, 50_000, 100_000]);
    expect(days.flatMap(({ shareOfDay }) => shareOfDay([1, 2, 3, 4, 5, 6], 2)).toSorted()).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('has each part in docs/contributing/testing.md', () => {
    const page = read('docs/contributing/testing.md');
    expect(parts.map(({ name }) => name).filter((name) => !page.includes(`\n| \`${name}\` |`))).toEqual([]);
  });
});
