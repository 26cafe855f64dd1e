/** Problems with files, folders, terminals and npm get a clear message, and are not reported as internal errors. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { isForegroundStat, isInteractive } from '../../../services/common/cli/terminal.ts';
import { temporaryFolderVariable } from '../../../services/common/platform.ts';
import { runLab } from '../../../services/lab/program.ts';
import { findRuns, privateFolder } from '../../../services/launcher/run-file.ts';
import { summariseBuildError } from '../../../services/launcher/web-build.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-surroundings-'));
  writeFileSync(join(folder, 'file'), 'old');
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

describe('the folder for temporary files', () => {
  it('is reported with advice if it is a file', () => {
    vi.stubEnv(temporaryFolderVariable, join(folder, 'file'));
    expect(() => privateFolder()).toThrow(
      new RegExp(`cannot be created \\(.+\\): set ${temporaryFolderVariable} to a writable folder`),
    );
  });

  it('may contain files of other versions', () => {
    writeFileSync(join(folder, 'run-8080.json'), '{}');
    mkdirSync(join(folder, 'cluster-1-spoilt'));
    writeFileSync(join(folder, 'cluster-1-spoilt', 'run.json'), '{');
    expect(findRuns(folder)).toEqual([]);
  });

  it.runIf(process.getuid !== undefined)('is named after the user id, so a user needs no name', () => {
    vi.stubEnv(temporaryFolderVariable, folder);
    const uid = process.getuid?.();
    expect(privateFolder()).toBe(join(folder, `lockstep-${uid}`));
  });
});

describe('an output file', () => {
  it.each([
    ['below a file', 'file/below', ''],
    ['that is a folder', '.', 'it is a folder'],
  ])('%s is rejected before anything runs', async (_, path, reason) => {
    const output: string[] = [];
    const log = vi.spyOn(console, 'log');
    const code = await runLab(['run', 'lab-sheet-average', '--history', join(folder, path)], {
      out: () => undefined,
      err: (text) => void output.push(text),
    });
    expect([code, output]).toEqual([2, [expect.stringContaining(`cannot be written: ${reason}`)]]);
    expect(log).not.toHaveBeenCalled();
  });
});

describe('options that npm consumed', () => {
  const lockstep = async (args: readonly string[], env: NodeJS.ProcessEnv) => {
    const output: string[] = [];
    const code = await runLab(args, { out: () => undefined, err: (text) => void output.push(text) }, env);
    return { code, output: output.join('') };
  };

  it.each<[string, string[], NodeJS.ProcessEnv, string]>([
    ['a flag', ['status'], { npm_lifecycle_event: 'lab', npm_config_json: 'true' }, 'npx lockstep status ... --json'],
    [
      'one with a value',
      ['simulate', 'bully'],
      { npm_lifecycle_event: 'lab', npm_config_election: 'true' },
      'npm run lab ... -- --election',
    ],
    [
      'one of several words',
      [],
      { npm_lifecycle_event: 'start', npm_config_port_base: 'true' },
      'npm start ... -- --port-base',
    ],
    [
      'a negative value',
      ['step', 'kmc'],
      { npm_lifecycle_event: 'lab', npm_config_2s: 'true' },
      'npx lockstep step ... -2s',
    ],
    [
      'an option of another command',
      ['kill', 'mit'],
      { npm_lifecycle_event: 'lab', npm_config_on: 'true' },
      'npx lockstep kill ... --on',
    ],
    ['a negated flag', ['simulate'], { npm_lifecycle_event: 'lab', npm_config_wait: '' }, '--no-wait'],
  ])('are detected: %s', async (_, args, env, advice) => {
    const { code, output } = await lockstep(args, env);
    expect(code).toBe(2);
    expect(output).toContain('npm took');
    expect(output).toContain(advice);
  });

  it('are not reported for another npm script, or if the option arrived', async () => {
    expect((await lockstep(['--version'], { npm_lifecycle_event: 'test', npm_config_json: 'true' })).code).toBe(0);
    expect(
      (await lockstep(['--version', '--json'], { npm_lifecycle_event: 'lab', npm_config_json: 'true' })).code,
    ).toBe(0);
  });
});

it.each([
  ['7 (node) S 1 90 90 34816 90 4194304', true],
  ['7 (a (b) c) S 1 90 80 34816 80 4194304', false],
  ['7 (node) S 1 90 90 0 -1 4194304', false],
])('detects whether the process is in the foreground of its terminal: %s', (stat, expected) =>
  expect(isForegroundStat(stat)).toBe(expected),
);

it.each([
  ['a terminal in the foreground', true, 'xterm', true, true],
  ['one in the background', true, 'xterm', false, false],
  ['one that cannot move its cursor', true, 'dumb', true, false],
  ['a pipe', false, 'xterm', true, false],
])('decides whether to redraw lines on %s', (_, isTerminal, TERM, isForeground, expected) =>
  expect(isInteractive(isTerminal, { TERM }, () => isForeground)).toBe(expected),
);

describe('a failed build of the web UI is summarised in one sentence', () => {
  const stack = '\n    at async open (node:internal/fs/promises:1345:25)\n';
  it.each([
    [
      `file:///x/binding.mjs:599\n\t\tconst error = new Error("Cannot find native binding.");\n${stack}`,
      /delete the folder node_modules, and run npm start$/,
    ],
    [`error during build:\nError: EACCES: permission denied, mkdir '/x/dist'${stack}`, /^\/x\/dist cannot be written$/],
    [
      `Error: Cannot find native binding.${stack}  cause: Error: Cannot find module 'wasi'${stack}    cause: Error: An Application Control policy has blocked this file.\r\nC:\\x.node`,
      /^your system .*Application Control policy.*: use Docker, or the package of a release$/,
    ],
    [`Error: Cannot find native binding.${stack}  cause: Error: Cannot find module 'wasi'`, /run npm start/],
    [
      '✗ Build failed in 1.14s\nerror during build:\nBuild failed with 4 errors:\n\n\u001b[31m[UNLOADABLE] \u001b[0mCould not load a.css',
      /^\[UNLOADABLE] Could not load a.css$/,
    ],
    [`error during build:\nError: Unexpected token${stack}`, /^Unexpected token$/],
  ])('%j', (output, sentence) => expect(summariseBuildError(output)).toMatch(sentence));
});
