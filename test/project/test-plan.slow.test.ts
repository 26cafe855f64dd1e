import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { isWindows } from '../../services/common/platform.ts';
import { parts } from '../../tools/suites/long/parts.ts';
import { newestRelease } from '../helpers/releases.ts';

const root = join(import.meta.dirname, '../..');
const runner = join(root, 'tools/suites/long/run.ts');
const read = (path) => readFileSync(join(root, path), 'utf8');
const { scripts } = JSON.parse(read('package.json'));

it('the parts name only scripts and files that exist', () => {
  const commands = parts.flatMap((part) => part.commands);
  expect(commands.filter(([script]) => !(script in scripts))).toEqual([]);
  expect(commands.flat().filter((arg) => arg.startsWith('test/') && !existsSync(join(root, arg)))).toEqual([]);
});

it('the parts and .ci/run name only suites that exist', () => {
  const { stderr } = spawnSync(process.execPath, [join(root, 'tools/suites/run-suite.ts')], { encoding: 'utf8' });
  const known = /test:suite -- (\S+)/.exec(stderr)[1].split('|');
  const inParts = parts.flatMap((part) => part.commands).filter(([script]) => script === 'test:suite');
  const named = [...inParts.map(([, suite]) => suite), ...read('.ci/run').match(/(?<=test:suite )\w+/g)];
  expect(named.filter((suite) => !known.includes(suite))).toEqual([]);
});

it('each input of a part is in the repository', () => {
  const isUnknown = (path) => execFileSync('git', ['ls-files', '--', path], { cwd: root }).length === 0;
  expect(parts.flatMap(({ inputs = [] }) => inputs).filter(isUnknown)).toEqual([]);
});

describe('test:long in a small repository', () => {
  const [first, second] = parts.find(({ name }) => name === 'simulations').commands[0].slice(2);

  function createRepository(endurance, files) {
    const cwd = mkdtempSync(join(tmpdir(), 'lockstep-long-'));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    const write = (path, text) => {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), text);
    };
    write('package.json', JSON.stringify({ scripts: { 'test:suite': 'node suite.cjs' } }));
    write(
      'suite.cjs',
      `const [suite, ...args] = process.argv.slice(2);
      const endurance = [...${JSON.stringify(endurance)}, ...args];
      if (suite === 'endurance') require('node:child_process').execFileSync(process.execPath, endurance);`,
    );
    write('.gitignore', 'node_modules');
    for (const [path, text] of Object.entries(files)) write(path, text);
    for (const line of ['init', 'add .', '-c user.name=a -c user.email=a@b commit --no-gpg-sign -m first'])
      execFileSync('git', line.split(' '), { cwd, stdio: 'pipe' });
    const run = (...args) => {
      const words = [runner, 'simulations', 'fuzz', ...args];
      const { status, stdout } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
      const commands = stdout.match(/^=== npm run .*/gm)?.join() ?? '';
      return { status, ran: [first, second, 'fuzz'].filter((word) => commands.includes(word)) };
    };
    return { cwd, write, run };
  }

  it.skipIf(isWindows)(
    'leaves out a part whose inputs and tests are those of the newest release, unless it is named',
    () => {
      const { cwd, write } = createRepository([], { 'kubernetes/old.yaml': '', 'bin/npm': '#!/bin/sh' });
      chmodSync(join(cwd, 'bin/npm'), 0o755);
      execFileSync('git', ['tag', '--no-sign', newestRelease.commit], { cwd });
      function run(...names) {
        const env = { ...process.env, PATH: `${join(cwd, 'bin')}${delimiter}${process.env.PATH}` };
        const out = execFileSync(process.execPath, [runner, ...names], { cwd, env, encoding: 'utf8' });
        return {
          ran: out.match(/(?<=^=== )\S+(?= +passed)/gm).toSorted(),
          leftOut: out.match(/^\S+(?= is left out)/gm),
        };
      }
      const rare = parts.filter(({ inputs }) => inputs !== undefined).map(({ name }) => name);
      const regular = parts.map(({ name }) => name).filter((name) => !rare.includes(name));
      expect(run()).toEqual({ ran: regular.toSorted(), leftOut: rare });
      expect(run('windows')).toEqual({ ran: ['windows'], leftOut: null });

      write('kubernetes/old.yaml', 'changed');
      write('services/installer/new.cjs', '');
      write('test/services/web/memory.long.browser.test.ts', '');
      expect(run().ran).toEqual([...regular, 'kubernetes', 'windows', 'page-memory'].toSorted());
    },
  );

  it('--continue leaves out what has passed, but not after a change or an error outside the tests', () => {
    const reporter = 'tools/suites/long/pass-reporter.ts';
    const { write, run } = createRepository([join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--globals'], {
      [reporter]: read(reporter),
      [first]: "it('passes', () => {});",
      [second]: "it('fails', () => expect.fail());",
    });
    expect(run().status).toBe(1);
    expect(run('--continue')).toEqual({ status: 1, ran: [second] });
    write(second, "it('passes', () => new Promise((end) => { Promise.reject(new Error()); setTimeout(end); }));");
    expect(run('--continue')).toEqual({ status: 1, ran: [first, second, 'fuzz'] });
    expect(run('--continue')).toEqual({ status: 1, ran: [first, second] });
  });
});

describe('test:long', () => {
  it('rejects an unknown part before it runs any, and lists the parts', () => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [runner, 'swarm', 'swram'], {
      encoding: 'utf8',
    });
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toContain('unknown part: swram\n');
    for (const { name } of parts) expect(stderr).toContain(`\n  ${name} `);
  });

  it('runs the named parts alone, continues after a failure, and prints the result and time of each', () => {
    const cwd = mkdtempSync(join(tmpdir(), 'lockstep-long-'));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    const fakes = { 'test:mutation': 'node -e "process.exit(1)" --', 'test:swarm': 'echo', 'test:suite': 'echo' };
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts: fakes }));
    const args = [runner, 'matrix', 'swarm', 'mutation'];
    const env = { ...process.env, SEED_DATE: '2027-01-31' };
    const { status, stdout } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
    const summary = Array.from(
      stdout.matchAll(/^(\S+) +(passed|FAILED) +\d+ min \d+ s$/gm),
      ([, name, result]) => `${name} ${result}`,
    );
    expect(summary).toEqual(['swarm passed', 'mutation FAILED', 'matrix passed', 'total FAILED']);
    expect(stdout).toMatch(/SEED_DATE=2027-01-31 .* npm run test:long -- mutation\n$/);
    expect(status).toBe(1);
  });

  it('runs no browser beside another part', () => {
    const usesBrowser = ({ commands }) => commands.some(([, suite]) => suite === 'browser' || suite === 'engines');
    expect(new Set(parts.filter(usesBrowser).map(({ load }) => load))).toEqual(new Set(['alone']));
  });

  it('lists every part for the nightly workflow, which provides what each needs', () => {
    const { stdout } = spawnSync(process.execPath, [runner, '--json'], {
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
      days.push(await import(/* @vite-ignore */ `../../tools/suites/long/date.ts?day=${days.length}`));
    }
    expect(days.map(({ firstSeedOfDay }) => firstSeedOfDay - days[0].firstSeedOfDay)).toEqual([0, 50_000, 100_000]);
    expect(days.flatMap(({ shareOfDay }) => shareOfDay([1, 2, 3, 4, 5, 6], 2)).toSorted()).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('has each part in docs/contributing/testing.md, and the nightly limit leaves three times its minutes', () => {
    const rows = read('docs/contributing/testing.md').matchAll(/^\| `([\w-]+)`(?: \*)? \| (\d+) \|/gm);
    const minutes = new Map(Array.from(rows, ([, name, text]) => [name, Number(text)]));
    expect([...minutes.keys()]).toEqual(parts.map(({ name }) => name));
    const { jobs } = parse(read('.github/workflows/nightly.yml'));
    expect(jobs.part['timeout-minutes']).toBeGreaterThanOrEqual(3 * Math.max(...minutes.values()));
  });
});
