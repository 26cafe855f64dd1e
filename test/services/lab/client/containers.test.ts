/** The commands for a container, and their errors. */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { type Container, controlService } from '../../../../services/lab/client/containers.ts';

const kmc: Container = {
  id: 'c0ffee',
  project: 'lockstep',
  folder: '/',
  service: 'kmc',
  image: 'lockstep/node:dev',
  env: {},
  port: undefined,
};

afterEach(() => {
  vi.unstubAllEnvs();
});

/** Puts a fake `docker` that runs this script on the PATH. */
function fakeDocker(script: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${script}\n`);
  chmodSync(join(folder, 'docker'), 0o755);
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
}

it.skipIf(process.platform === 'win32')('resumes a container that Docker or the console has paused', async () => {
  fakeDocker('test "$1" = unpause');
  expect(await controlService([kmc], 'kmc', 'resume')).toEqual({ ok: true });
  fakeDocker('test "$1 $2 $3 $4" = "exec c0ffee sh -c"');
  expect(await controlService([kmc], 'kmc', 'resume')).toEqual({ ok: true });
});

it.skipIf(process.platform === 'win32')(
  'reports that a container is not paused, instead of the usage of `kill`',
  async () => {
    fakeDocker(
      'if [ "$1" = unpause ]; then echo "Container $2 is not paused"; else echo "kill -l [exitstatus]"; fi >&2; exit 1',
    );
    expect(await controlService([kmc], 'kmc', 'resume')).toEqual({ ok: false, error: 'Container kmc is not paused' });
  },
);

it.skipIf(process.platform === 'win32').each([
  ['wipe', 'exit 0', /^run --rm --network none --volumes-from kmc \S+ find \/var\/lib\/lockstep -mindepth 1 -delete$/],
  ['wipe', 'echo "c0ffee is not running"', /-delete$/],
  ['wipe', 'echo Error:; echo more; echo denied', /^denied$/],
  ['kill', 'echo "c0ffee is not running"', /^kmc is not running$/],
  ['kill', 'true', /kill failed for kmc/],
])('empties the volume only for a wipe of a container that has ended: %s, %s', async (command, kill, error) => {
  fakeDocker(`case $1 in kill) ${kill};; exec) exit 0;; *) echo "$@";; esac >&2; exit 1`);
  expect(await controlService([kmc], 'kmc', command)).toEqual({ ok: false, error: expect.stringMatching(error) });
});
