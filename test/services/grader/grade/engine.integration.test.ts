/** What `grade` asks of the engine, and what it says without one. A shell script stands in for `docker`. */
import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isWindows } from '../../../../services/common/platform.ts';
import { twoStages } from '../../../programs/whole-submissions.ts';
import { createWorkspace } from '../../../programs/workspace.ts';

const gibibyte = 2 ** 30;
const prints = (value) => `echo '${JSON.stringify(value)}'`;
const fails = (message) => `echo '${message}' >&2; exit 1`;
const infoOf = (NCPU, gibibytes) => prints({ OSType: 'linux', NCPU, MemTotal: gibibytes * gibibyte });

/** No container starts, and the error has the options of `docker run`. */
const working = {
  version: 'echo 28.2.2',
  info: infoOf(2, 8),
  'image inspect': 'echo sha256:1',
  build: 'echo "built with DOCKER_BUILDKIT=$DOCKER_BUILDKIT"',
  run: 'echo "$*" >&2; exit 125',
};

async function grade(docker, ...flags) {
  const cases = Object.entries({ ...working, ...docker }).map(([words, action]) => `'${words}'*) ${action};;`);
  const bin = createWorkspace({ docker: `#!/bin/sh\ncase "$*" in\n${cases.join('\n')}\nesac\n` }).folder;
  chmodSync(join(bin, 'docker'), 0o755);
  const { lockstep } = createWorkspace(
    { 'lab.yaml': twoStages, 'class/amal/ring.py': 'import lockstep' },
    { PATH: `${bin}${delimiter}${process.env.PATH}`, DOCKER_BUILDKIT: '' },
  );
  const { code, err } = await lockstep(
    'grade',
    'lab.yaml',
    'class',
    '--layout=entries',
    ...flags,
    '--',
    'py',
    'ring.py',
  );
  expect(code, err).toBe(78);
  return err;
}

describe.skipIf(isWindows)('grade', () => {
  test.each([
    [
      'a stopped engine, although docker info exits with 0',
      { version: fails('Cannot connect to the Docker daemon'), info: prints({ OSType: '', NCPU: 0 }) },
      /start Docker Desktop.*\nDocker says: Cannot connect to the Docker daemon\n.*--trust/,
    ],
    ['a forbidden socket', { version: fails('connect: permission denied') }, /may not use Docker: .*group docker/],
    ['Windows containers', { info: prints({ OSType: 'windows' }) }, /Switch it to Linux containers/],
    [
      'a base that it cannot get',
      { 'image inspect': fails('No such image'), pull: fails('manifest unknown') },
      /manifest unknown\nDocker could not pull python:/,
    ],
  ])('explains %s', async (_, docker, message) => expect(await grade(docker)).toMatch(message));

  test.each([
    ['cores', infoOf(2, 8), [], 2, 3],
    ['memory', infoOf(8, 3.75), [], 2, 3],
    ['memory, whatever --jobs says', infoOf(8, 3.75), ['--jobs=8'], 2, 3],
    ['memory, if that is too little for one job', infoOf(8, 2), [], 1, 1.5],
    ['resources, as Podman reports them', prints({ host: { cpus: 3, memTotal: 8 * gibibyte } }), [], 3, 4],
  ])("stays within the engine's %s, and uses no swap", async (_, info, flags, jobs, gibibytes) => {
    const bytes = gibibytes * gibibyte;
    expect(await grade({ info }, ...flags)).toContain(
      `--memory=${bytes} --memory-swap=${bytes} --pids-limit=${jobs}000 `,
    );
  });

  test.each([
    ['28.2.2', ''],
    ['5.4.2', '0'],
  ])('turns buildx off only for Podman: engine %s', async (version, setting) =>
    expect(await grade({ version: `echo ${version}` })).toContain(`built with DOCKER_BUILDKIT=${setting}\n`),
  );
});
