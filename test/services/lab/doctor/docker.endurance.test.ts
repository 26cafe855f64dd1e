/** `doctor` names the cause and the remedy of each failure of Docker. A shell script stands in for `docker`. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isWindows } from '../../../../services/common/platform.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';

const working = { version: 'echo 28.2.2', 'compose version': 'echo 2.40.2', buildx: 'echo buildx v0.17.0 257815a' };
const podman = { version: 'echo 5.4.2', 'compose version': 'echo 2.26.1' };
const wslPlaceholder = `printf '\\nThe command docker could not be found in this WSL 2 distro.\\n\\nFor details\\n'; exit 1`;
const always = (action) => Object.fromEntries([...Object.keys(working), ''].map((words) => [words, action]));
const fails = (message) => `printf '%b\\n' '${message}' >&2; exit 1`;

/** Returns the lines that are not `ok`, except that about this machine's memory. */
function doctor({ docker = {}, envFile, env = {}, preload = '' }) {
  const cwd = temporaryFolder();
  const cases = Object.entries({ ...working, ...docker }).map(([words, action]) => `'${words}'*) ${action};;`);
  writeFileSync(join(cwd, 'docker'), `#!/bin/sh\ncase "$*" in\n${cases.join('\n')}\nesac\n`, { mode: 0o755 });
  writeFileSync(join(cwd, 'preload.cjs'), preload);
  if (envFile !== undefined) writeFileSync(join(cwd, '.env'), envFile);
  const freePorts = { LOCKSTEP_PORT_BASE: '0', CONSOLE_PORT: '0', GRAFANA_PORT: '0', PROMETHEUS_PORT: '0' };
  const withoutNpmSettings = {
    HOME: cwd,
    npm_config_globalconfig: join(cwd, 'none'),
    npm_config_update_notifier: 'false',
  };
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['-r', join(cwd, 'preload.cjs'), resolve('services/lab/lockstep.cjs'), 'doctor'],
    {
      cwd,
      encoding: 'utf8',
      env: { PATH: `${cwd}${delimiter}${process.env.PATH}`, ...withoutNpmSettings, ...freePorts, ...env },
    },
  );
  expect([stdout, stderr]).toEqual([expect.stringContaining('Compose'), '']);
  return stdout.replace(/^(?:ok|\w+ +memory) .*\n/gm, '');
}

const reserveBlock = `const { prototype } = require('net').Server;
const { listen } = prototype;
prototype.listen = function (options, callback) {
  if (options.port < 23000 || options.port > 23099) return listen.call(this, options, callback);
  Object.defineProperty(process, 'platform', { value: 'win32' });
  this.emit('error', Object.assign(new Error('listen'), { code: 'EACCES' }));
};`;
const codespace = { CODESPACE_NAME: 'train', GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: 'example.dev' };

describe.skipIf(isWindows)('doctor', () => {
  it.each([
    ['everything works', { envFile: 'CLOCK=cristian\n' }],
    ['Compose and buildx are both old', { docker: { 'compose version': 'echo 2.40.1', buildx: 'echo v0.13.1' } }],
    ['buildx is missing', { docker: { buildx: fails('docker: unknown command: docker buildx') } }],
    ['Podman acts as docker', { docker: podman }],
  ])('has no warning if %s', (_, machine) => expect(doctor(machine)).toBe(''));

  it.each([
    [
      'a stopped engine',
      { docker: { version: fails('Cannot connect to the Docker daemon') } },
      /start Docker Desktop.*\n +Docker says: Cannot connect to the Docker daemon\n$/,
    ],
    [
      'a forbidden socket',
      { docker: { version: fails('dial unix: connect: permission denied') } },
      /may not use Docker: .*group docker.*\n +Docker says: dial unix/,
    ],
    [
      'a missing Compose',
      { docker: { 'compose version': fails('unknown command: docker compose\\n\\nUsage') } },
      /install the Compose plugin.*\n +Docker says: unknown command: docker compose\n$/,
    ],
    [
      'WSL without its integration, whose message is on the standard output',
      { docker: always(wslPlaceholder) },
      /^.*turn on WSL integration.*\n +Docker says: The command docker could not be found.*\n.*Compose +cannot be checked.*\n$/,
    ],
    [
      'a broken command',
      { docker: always(fails('bad CPU type')) },
      /^.*docker does not work.*\n +Docker says: bad CPU type\n.*Compose +cannot be checked.*\n$/,
    ],
    [
      'a message on both streams',
      { docker: { version: `echo OS: darwin; ${fails('Cannot connect to Podman')}` } },
      /podman machine start.*\n +Docker says: OS: darwin\n +Cannot connect to Podman\n$/,
    ],
    [
      'a forbidden socket of Podman',
      { docker: { version: fails('dial unix /run/podman/podman.sock: connect: permission denied') } },
      /may not use this Podman socket.*\n +Docker says: dial unix/,
    ],
    [
      'Podman with podman-compose',
      { docker: { ...podman, 'compose version': 'echo 1.3.0' } },
      /^.*Compose +1.3.0 cannot run the cluster: install Docker's Compose.*\n$/,
    ],
    ['an old Docker', { docker: { version: 'echo 1.13.1' } }, /1.13.1 is older than 20.10.*update Docker/],
    ['an old buildx', { docker: { buildx: 'echo buildx 0.13.1+ds1' } }, /0.13.1 is older than 0.17.*update the buildx/],
    ['a .env in UTF-16', { envFile: Buffer.from('\ufeffCLOCK=cristian\r\n', 'utf16le') }, /\.env .*UTF-16.*as UTF-8/],
    [
      'a wrong line in .env',
      { envFile: 'set CLOCK', docker: { 'compose --env-file': fails('line 1: key cannot contain a space') } },
      /\.env .*correct the line.*\n +Docker says: line 1/,
    ],
    [
      'a reserved block of ports',
      { envFile: '\ufeffGRAFANA_PORT=23000\r\n', env: { GRAFANA_PORT: undefined }, preload: reserveBlock },
      /port 23000 .*reserved by Windows.*GRAFANA_PORT=231\d\d /,
    ],
    [
      'an npm mirror',
      { env: { npm_config_registry: 'http://127.0.0.1:1/' } },
      /mirror.*docker-compose.yml of a release/,
    ],
    [
      'Codespaces',
      { envFile: 'PUBLIC_URL=https://a\nPROMETHEUS_URL=https://b', env: { ...codespace, GRAFANA_PORT: '23200' } },
      /^.*GRAFANA_URL=https:\/\/train-23200.example.dev into the file .env\n$/,
    ],
    [
      'its own container',
      { env: { LOCKSTEP_CONSOLE: 'http://127.0.0.1:1' } },
      /ports +cannot be checked.*\n.*Engine +cannot be checked/,
    ],
  ])('explains %s', (_, machine, expected) => expect(doctor(machine)).toMatch(expected));
});
