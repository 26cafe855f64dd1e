import { hash } from 'node:crypto';
import { appendFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { maxRecordBytes } from '../../../../services/common/user-files/written-files.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';

/** A module that has written nothing yet, as in a new process. */
function startCommand() {
  vi.resetModules();
  return import('../../../../services/common/user-files/written-files.ts');
}

const findRecord = () => join(process.env.XDG_CACHE_HOME, 'lockstep', 'written-files');

beforeEach(() => void vi.stubEnv('XDG_CACHE_HOME', temporaryFolder()));
afterEach(() => void vi.unstubAllEnvs());

it('a later command knows only the last content of each path', async () => {
  const { rememberWrite } = await startCommand();
  rememberWrite('/a', 'first');
  appendFileSync(findRecord(), '\ncut off');
  rememberWrite('/a', 'second');
  rememberWrite('/b', 'first');
  const { wasWrittenLast } = await startCommand();
  expect(['first', 'second'].map((digest) => wasWrittenLast('/a', digest))).toEqual([false, true]);
  expect(['first', 'second'].map((digest) => wasWrittenLast('/b', digest))).toEqual([true, false]);
});

it('without a writable cache, a command knows only its own writes', async () => {
  writeFileSync(join(process.env.XDG_CACHE_HOME, 'lockstep'), '');
  const first = await startCommand();
  first.rememberWrite('/a', 'x');
  expect([first, await startCommand()].map((each) => each.wasWrittenLast('/a', 'x'))).toEqual([true, false]);
});

it.each([
  ['the oldest paths', (i) => `/${i}`, false],
  ['no path for one that is written often', () => '/often', true],
])('a full record forgets %s', async (_, pathOf, knowsOldest) => {
  const digest = hash('sha256', '', 'base64');
  const { rememberWrite } = await startCommand();
  rememberWrite('/oldest', digest);
  for (let i = 0; i < 12_000; i += 1) rememberWrite(pathOf(i), digest);
  expect(statSync(findRecord()).size).toBeLessThanOrEqual(maxRecordBytes);
  const { wasWrittenLast } = await startCommand();
  expect([wasWrittenLast('/oldest', digest), wasWrittenLast(pathOf(5_000), digest)]).toEqual([knowsOldest, true]);
});
