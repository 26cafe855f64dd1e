/** What is said of a container that cannot be acted on. */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { type Container, controlContainer } from '../../../../../services/lab/client/containers.ts';

const kmc: Container = { id: 'c0ffee', project: 'lockstep', folder: '/', service: 'kmc', image: 'lockstep/node:dev', env: {}, port: undefined };

afterEach(() => {
  vi.unstubAllEnvs();
});

/** An engine that answers each command as this script does. */
function engine(script: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${script}\n`);
  chmodSync(join(folder, 'docker'), 0o755);
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
}

it.skipIf(process.platform === 'win32')('resumes one that the engine has paused, or that its control room has', async () => {
  engine('test "$1" = unpause');
  expect(await controlContainer(kmc, 'resume')).toEqual({ ok: true });
  engine('test "$1" = exec');
  expect(await controlContainer(kmc, 'resume')).toEqual({ ok: true });
});

it.skipIf(process.platform === 'win32')('says that one is not paused, rather than how `kill` is to be used', async () => {
  engine('if [ "$1" = unpause ]; then echo "Container $2 is not paused"; else echo "kill -l [exitstatus]"; fi >&2; exit 1');
  expect(await controlContainer(kmc, 'resume')).toEqual({ ok: false, error: 'Container kmc is not paused' });
});
