/** Files, folders, terminals and npm as they may be: none of them is called a fault of the program. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { findRuns, privateFolder } from '../../../../services/lab/client/run-file.ts';
import { summariseBuildError } from '../../../../services/lab/launcher/web-build.ts';
import { openOutput } from '../../../../services/lab/output.ts';
import { runLab } from '../../../../services/lab/program.ts';
import { isForegroundStat, isInteractive } from '../../../../services/lab/terminal/terminal.ts';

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
  it('that is a file is named, with what to do', () => {
    vi.stubEnv('TMPDIR', join(folder, 'file'));
    expect(() => privateFolder()).toThrow(/cannot be made \(not a directory\): set TMPDIR to a folder that you may write to/);
  });

  it('may hold what other versions left there', () => {
    writeFileSync(join(folder, 'run-8080.json'), '{}');
    mkdirSync(join(folder, 'cluster-1-spoilt'));
    writeFileSync(join(folder, 'cluster-1-spoilt', 'run.json'), '{');
    expect(findRuns(folder)).toEqual([]);
  });

  it('belongs to a user without a name as well', () => {
    vi.stubEnv('TMPDIR', folder);
    const uid = process.getuid?.() ?? 0;
    expect(privateFolder()).toBe(join(folder, `lockstep-${uid}`));
  });
});

describe('a file to write', () => {
  it('replaces what was there, and only when it is written', () => {
    const output = openOutput(join(folder, 'file'));
    expect(readFileSync(join(folder, 'file'), 'utf8')).toBe('old');
    expect(output.write('new')).toBeUndefined();
    expect(readFileSync(join(folder, 'file'), 'utf8')).toBe('new');
  });

  it.each([
    ['in a folder that is missing', 'missing/file', 'no such file or directory'],
    ['that is a folder', '.', 'illegal operation on a directory'],
  ])('%s is refused before anything runs', async (_, path, why) => {
    const said: string[] = [];
    const log = vi.spyOn(console, 'log');
    const code = await runLab(['run', 'lab-sheet-average', '--history', join(folder, path)], {
      out: () => undefined,
      err: (text) => void said.push(text),
    });
    expect([code, said]).toEqual([1, [expect.stringContaining(`cannot be written: ${why}`)]]);
    expect(log).not.toHaveBeenCalled();
  });

  it.runIf(process.platform === 'linux')('that takes nothing does not cost what was found', async () => {
    expect(() => openOutput('/dev/full').write('x')).toThrow('/dev/full cannot be written: no space left on device');
  });
});

describe('options that npm kept for itself', () => {
  const lab = async (args: readonly string[], env: NodeJS.ProcessEnv) => {
    const said: string[] = [];
    const code = await runLab(args, { out: () => undefined, err: (text) => void said.push(text) }, env);
    return { code, said: said.join('') };
  };

  it.each<[string, string[], NodeJS.ProcessEnv, string]>([
    ['a flag', ['status'], { npm_lifecycle_event: 'lab', npm_config_json: 'true' }, 'npx lockstep status ... --json'],
    ['one with a value', ['simulate', 'bully'], { npm_lifecycle_event: 'lab', npm_config_election: 'true' }, 'npm run lab ... -- --election'],
    ['one of several words', [], { npm_lifecycle_event: 'start', npm_config_port_base: 'true' }, 'npm start ... -- --port-base'],
    ['a negative value', ['step', 'kmc'], { npm_lifecycle_event: 'lab', npm_config_2s: 'true' }, 'npx lockstep step ... -2s'],
    ['one that another verb has', ['kill', 'mit'], { npm_lifecycle_event: 'lab', npm_config_on: 'true' }, 'npx lockstep kill ... --on'],
    ['a denial', ['simulate'], { npm_lifecycle_event: 'lab', npm_config_wait: '' }, '--no-wait'],
  ])('are noticed: %s', async (_, args, env, advice) => {
    const { code, said } = await lab(args, env);
    expect(code).toBe(2);
    expect(said).toContain('npm took');
    expect(said).toContain(advice);
  });

  it('are none where npm runs something else, or where the option arrived', async () => {
    expect((await lab(['--version'], { npm_lifecycle_event: 'test', npm_config_json: 'true' })).code).toBe(0);
    expect((await lab(['--version', '--json'], { npm_lifecycle_event: 'lab', npm_config_json: 'true' })).code).toBe(0);
  });
});

it.each([
  ['7 (node) S 1 90 90 34816 90 4194304', true],
  ['7 (a (b) c) S 1 90 80 34816 80 4194304', false],
  ['7 (node) S 1 90 90 0 -1 4194304', false],
])('a process knows whether it is in the foreground of its terminal: %s', (stat, is) => expect(isForegroundStat(stat)).toBe(is));

it.each([
  ['a terminal in the foreground', true, 'xterm', true, true],
  ['one in the background', true, 'xterm', false, false],
  ['one that cannot move its cursor', true, 'dumb', true, false],
  ['a pipe', false, 'xterm', true, false],
])('lines are redrawn on %s, or not', (_, isTerminal, TERM, isSeen, is) => expect(isInteractive(isTerminal, { TERM }, () => isSeen)).toBe(is));

describe('a page that cannot be built is told of in one sentence', () => {
  const stack = '\n    at async open (node:internal/fs/promises:1345:25)\n';
  it.each([
    [`file:///x/binding.mjs:599\n\t\tconst error = new Error("Cannot find native binding.");\n${stack}`, /run npm ci without --omit=optional$/],
    [`error during build:\nError: EACCES: permission denied, mkdir '/x/dist'${stack}`, /^\/x\/dist cannot be written$/],
    [`error during build:\nError: Unexpected token${stack}`, /^Unexpected token$/],
  ])('%j', (said, sentence) => expect(summariseBuildError(said)).toMatch(sentence));
});
