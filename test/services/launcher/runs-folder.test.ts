/** Which folder `up` keeps its runs in, and what becomes of the runs that 0.16.0 stored. */
import fs, {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { copyTemporaryRuns, prepareRunsFolder, runsFolderOf } from '../../../services/launcher/runs-folder.ts';
import { hasFileModes, hasJunctions } from '../../helpers/platform.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

afterEach(() => void vi.unstubAllEnvs());

function createFolder(...parts) {
  mkdirSync(join(...parts), { recursive: true });
  return join(...parts);
}

describe('the folder', () => {
  it('is in the application data, and differs for two projects of one name', () => {
    const root = temporaryFolder();
    vi.stubEnv('XDG_DATA_HOME', root);
    const [first, second] = ['a', 'b'].map((parent) => runsFolderOf(createFolder(root, parent, 'my lab')));
    expect(dirname(first)).toBe(join(root, 'lockstep', 'runs'));
    expect(basename(first)).toMatch(/^my lab-[0-9a-f]{8}$/);
    expect(second).not.toBe(first);
  });

  it('is missing for a user without a home folder', () => {
    vi.stubEnv('XDG_DATA_HOME', '').stubEnv('LOCALAPPDATA', '');
    const homeless = vi.spyOn(os, 'homedir').mockImplementation(() => {
      throw Object.assign(new Error('no home'), { syscall: 'uv_os_homedir' });
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      homeless.mockRestore();
      syncBuiltinESMExports();
    });
    expect(prepareRunsFolder(undefined)).toBeUndefined();
  });

  it.runIf(hasJunctions)('is the same through a link', () => {
    const root = temporaryFolder();
    symlinkSync(createFolder(root, 'lab'), join(root, 'link'), 'junction');
    expect(runsFolderOf(join(root, 'link'))).toBe(runsFolderOf(join(root, 'lab')));
  });

  it('is the same in capitals, if the disk ignores case', (test) => {
    const root = temporaryFolder();
    createFolder(root, 'lab');
    if (!fs.existsSync(join(root, 'LAB'))) test.skip();
    expect(runsFolderOf(join(root, 'LAB'))).toBe(runsFolderOf(join(root, 'lab')));
  });

  it.each(['lockstep', '.pnpm/lockstep@0.17.0/node_modules/lockstep'])('is that of the project for %s', (path) => {
    const project = temporaryFolder();
    expect(runsFolderOf(createFolder(project, 'node_modules', path))).toBe(runsFolderOf(project));
  });
});

describe('the runs in the temporary folder', () => {
  function storeOldRuns() {
    const temporary = temporaryFolder();
    const files = [8080, 8090].map((port) => join(createFolder(temporary, `runs-${port}`), `${port}.jsonl`));
    for (const file of files) {
      writeFileSync(file, basename(file), { mode: 0o600 });
      utimesSync(file, 1_000, 1_000);
    }
    return { temporary, files, folder: join(temporaryFolder(), 'runs') };
  }

  it('are copied from every port for every project, with their age, and stay where they were', () => {
    const { temporary, files, folder } = storeOldRuns();
    for (const target of [folder, `${folder}-2`]) {
      copyTemporaryRuns(temporary, target);
      expect(readdirSync(target)).toEqual(['8080.jsonl', '8090.jsonl']);
    }
    const copy = join(folder, '8080.jsonl');
    expect([copy, files[0]].map((file) => readFileSync(file, 'utf8'))).toEqual(['8080.jsonl', '8080.jsonl']);
    expect(statSync(copy).mtimeMs).toBe(1e6);
    if (hasFileModes) expect([folder, copy].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  });

  it('do not come back once they are deleted, unless they have grown', () => {
    const { temporary, files, folder } = storeOldRuns();
    copyTemporaryRuns(temporary, folder);
    rmSync(folder, { recursive: true });
    appendFileSync(files[1], ' and more');
    copyTemporaryRuns(temporary, folder);
    expect(readdirSync(folder)).toEqual(['8090.jsonl']);
    expect(readFileSync(join(folder, '8090.jsonl'), 'utf8')).toBe('8090.jsonl and more');
  });

  it('are copied at the next start if the disk was full', () => {
    const { temporary, folder } = storeOldRuns();
    const full = vi.spyOn(fs, 'copyFileSync').mockImplementation((_, target) => {
      writeFileSync(target, '80');
      throw Object.assign(new Error('full'), { code: 'ENOSPC', errno: -1, syscall: 'copyfile' });
    });
    const restore = () => {
      full.mockRestore();
      syncBuiltinESMExports();
    };
    onTestFinished(restore);
    syncBuiltinESMExports();
    copyTemporaryRuns(temporary, folder);
    expect(readdirSync(folder)).toEqual([]);
    restore();
    copyTemporaryRuns(temporary, folder);
    expect(readdirSync(folder)).toEqual(['8080.jsonl', '8090.jsonl']);
  });
});
