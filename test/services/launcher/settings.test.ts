/** `up --set` and `up --settings`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { consoleEnvironment, nodeEnvironment } from '../../../services/launcher/environment.ts';
import { launcherVariables, readSettings } from '../../../services/launcher/settings.ts';
import { releasedPath } from '../../helpers/released-files.ts';
import { releasesSince } from '../../helpers/releases.ts';
import { lockstep } from '../../helpers/run-command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-settings-'));
const file = join(folder, 'lab.env');
afterAll(() => rmSync(folder, { recursive: true }));

function readFile(content: string | Buffer, ...options: readonly string[]): ReturnType<typeof readSettings> {
  writeFileSync(file, content);
  return readSettings(file, options);
}

const text = '# a lab\r\nCLOCK=cristian \r\n\r\nPROGRAM_COMMAND=python3 zoë.py\r\n';
const utf16 = (content: string): Buffer => Buffer.from(content, 'utf16le');

it.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${text}`)],
  [
    'UTF-8 with stray bytes in comments',
    Buffer.concat([Buffer.from('# é\nCLOCK=cristian # é\n', 'latin1'), Buffer.from(text)]),
  ],
  ['UTF-16, as PowerShell 5.1 writes it', utf16(`\uFEFF${text}`)],
  ['big-endian UTF-16', utf16(`\uFEFF${text}`).swap16()],
])('reads a file in %s', (_, bytes) => {
  expect(readFile(bytes)).toEqual({ values: { CLOCK: 'cristian', PROGRAM_COMMAND: 'python3 zoë.py' }, notices: [] });
});

it.each([
  ['Windows-1252', Buffer.from(text, 'latin1'), 'lab.env, line 4: '],
  ['UTF-16 without a byte order mark', utf16(text), 'lab.env: '],
])('refuses a value in %s, and says how to save the file', (_, bytes, place) => {
  expect(() => readFile(bytes)).toThrow(new RegExp(`${place}.*save it .*UTF-8`));
});

it.each([
  ['export PROGRAM_COMMAND = a b # comment', 'a b'],
  ['program_command=a#b', 'a#b'],
  [`PROGRAM_COMMAND='a "#" b' # comment`, 'a "#" b'],
  ['PROGRAM_COMMAND="node \\"C:\\new lab\\ring.mjs\\""', 'node "C:\\new lab\\ring.mjs"'],
  ['PROGRAM_COMMAND=', ''],
])('reads the line %s', (line, value) => expect(readFile(line).values).toEqual({ PROGRAM_COMMAND: value }));

it('refuses a file that is too large', () => expect(() => readFile('#'.repeat(1e6 + 1))).toThrow('more than 1 MB'));

it('knows the old name of RUNTIME', () =>
  expect(readFile('WORLD=docker').notices).toEqual([expect.stringContaining('WORLD has no effect')]));

it('accepts WAIT_FOR_PROMETHEUS of 0.15.0 in a file and in --set', () =>
  expect(readFile('WAIT_FOR_PROMETHEUS=off', 'WAIT_FOR_PROMETHEUS=off')).toEqual({
    values: {},
    notices: Array(2).fill(expect.stringContaining('WAIT_FOR_PROMETHEUS has no effect')),
  }));

it('reads the file that 0.3.0 accepted', () => {
  expect(readSettings(releasedPath('9d941c63/lab.env'), [])).toEqual({
    values: {
      ELECTION: 'ring',
      CLOCK: 'cristian',
      MUTEX: 'ricart-agrawala',
      MUTEX_HOLD_MS: '50:200',
      LINK_LOSS: '0.01',
      LINKS: 'delay master:all uniform:25ms:45ms; lose kmc/mit 0.1',
      TUNING: '{"berkeley":{"firstRound":"median"}}',
      LOG_LEVEL: '',
    },
    notices: [expect.stringContaining('GRAFANA_PORT has no effect')],
  });
});

it('prefers --set to the file, and the last value to earlier ones', () => {
  expect(readFile('MODE=safe\nSEED=1', 'SEED=2', 'SEED=3').values).toEqual({ MODE: 'safe', SEED: '3' });
});

it('lists every error with its line', () => {
  expect(() => readFile('CLOK=cristian\n\nLINK_LOSS=2\nring\nMODE="safe\nVIEWER_TOKEN=secret')).toThrow(
    [
      `${file}, line 1: there is no setting CLOK (did you mean CLOCK?)`,
      `${file}, line 3: LINK_LOSS=2 is invalid: expected a probability, 0 to 1`,
      `${file}, line 4: expected NAME=value, such as CLOCK=cristian, but got ring`,
      `${file}, line 5: the quotes in the value of MODE do not match`,
      `${file}, line 6: VIEWER_TOKEN is invalid: expected 16 to 128`,
    ].join('\n'),
  );
});

it('accepts a file for Compose, and names the lines without effect', () => {
  expect(readFile('GRAFANA_PORT=3001\nCONSOLE_PORT=0')).toEqual({
    values: { CONSOLE_PORT: '0' },
    notices: [`${file}, line 1: GRAFANA_PORT has no effect, because only Compose reads it`],
  });
});

it('knows which variables the launcher overrides', () => {
  const nodes = clusterOf(2);
  const workspace = { folder, ports: { base: 1, console: 2 }, token: '' };
  const overridden = [
    consoleEnvironment(nodes, {}, workspace),
    ...nodes.map((node) => nodeEnvironment(node, nodes, {}, workspace)),
  ].flatMap(Object.keys);
  const passedOn = ['CONSOLE_PORT', 'PUBLIC_URL', 'RUNS_DIR'];
  expect(new Set(overridden)).toEqual(new Set([...launcherVariables, 'NODE_ENV', ...passedOn]));
});

it.each([
  [['--set', 'CLUSTER=x'], '--set: CLUSTER has no effect, because up chooses the nodes: use --nodes'],
  [['--set', 'constructor=1'], '--set: there is no setting CONSTRUCTOR'],
  [['--settings', join(folder, 'missing')], 'missing: no such file or directory'],
  [['--set', 'MODE=safe', '--election', 'ring'], 'MODE=safe cannot be used with ELECTION=ring'],
])('up rejects %j', async (args, error) => {
  vi.stubEnv('MODE', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await lockstep('up', ...args)).toMatchObject({ code: 2, err: expect.stringContaining(error) });
});

it.each(releasesSince('0.8.0'))('reads the file that $version accepted', ({ commit }) =>
  expect(readSettings(releasedPath(`${commit}/lab.env`), [])).toEqual({ values: { LINK_DELAY: '50ms' }, notices: [] }),
);

it('reads the former name of an election start from a saved file', () =>
  expect(readFile('ELECTION_BEGINS=when-told').values).toEqual({ ELECTION_BEGINS: 'manual' }));
