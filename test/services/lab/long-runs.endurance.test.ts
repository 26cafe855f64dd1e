/** Runs whose history is much larger than the heap, and Ctrl-C during a run. */
import { spawnSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../helpers/run-command.ts';

const entry = join(import.meta.dirname, '../../../services/lab/lockstep.cjs');
const heapMiB = 64;

function createLab(scenario) {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 's.yaml'), `lockstep: 2\nname: long\n${scenario}`);
  function lockstep(args, { input, nodeOptions = [] } = {}) {
    const argv = [`--max-old-space-size=${heapMiB}`, ...nodeOptions, entry, ...args.split(' ')];
    const { status, stdout, stderr } = spawnSync(process.execPath, argv, {
      cwd,
      input,
      encoding: 'utf8',
      maxBuffer: 2 ** 30,
    });
    return { code: status, out: stdout, err: stderr };
  }
  return { lockstep, pathOf: (name) => join(cwd, name) };
}

it('runs, replays, sorts and exports a history that is larger than the heap', { timeout: 600_000 }, () => {
  const faults = Array.from({ length: 20 }, (_, i) => `${100 * i + 50}s kill ${i % 2 === 0 ? 'master' : 'mit'} 5s`);
  const { lockstep, pathOf } = createLab(
    `election: bully\nmutex: ricart-agrawala\nspan: 2500s\ntimeline: [${faults}]\nexpect: { leader: master, entries: 1000 }`,
  );
  const run = lockstep('run s.yaml --transcript --history h.jsonl');
  expect(run).toMatchObject({ err: '', out: expect.stringContaining('met     all members follow master') });
  expect(statSync(pathOf('h.jsonl')).size).toBeGreaterThan(heapMiB * 2 ** 20);

  const lines = readFileSync(pathOf('h.jsonl'), 'utf8').trimEnd().split('\n');
  // Comparing with `toBe` would print a diff of many megabytes.
  const report = run.out.slice(run.out.indexOf('# long'));
  for (const replay of [
    lockstep('replay h.jsonl --transcript'),
    lockstep('replay - --transcript', { input: lines.toReversed().join('\n') }),
  ])
    expect([replay.code, replay.err, replay.out === report]).toEqual([run.code, '', true]);

  expect(lockstep('export h.jsonl --csv').out.trimEnd().split('\n').length).toBe(lines.length + 1);
});

/** Sends Ctrl-C as soon as the command handles it. */
const interruptAtOnce = `--import=data:text/javascript,process.on('newListener', (name) => name === 'SIGINT' && queueMicrotask(() => process.kill(process.pid, name)))`;

it.runIf(process.platform !== 'win32')('prints the partial result on Ctrl-C, and keeps the old history file', () => {
  const { lockstep, pathOf } = createLab('election: bully\nspan: 24h\nexpect: { leader: kmc }');
  const nodeOptions = [interruptAtOnce];
  const oldHistory = '{"format":"lockstep-history"}';
  writeFileSync(pathOf('h.jsonl'), oldHistory);
  expect(lockstep('run s.yaml --history h.jsonl', { nodeOptions })).toEqual({
    code: 130,
    out: expect.stringMatching(
      /^Partial result: interrupted after (?:[\d.]+ (?:h|min|s|ms) )+of 24 h\.\n.*invariants hold/s,
    ),
    err: 'h.jsonl was not written, because the run was interrupted\n',
  });
  expect(readFileSync(pathOf('h.jsonl'), 'utf8')).toBe(oldHistory);
  expect(JSON.parse(lockstep('run s.yaml --json', { nodeOptions }).out)).toMatchObject({
    partial: true,
    expectations: [],
  });
});
