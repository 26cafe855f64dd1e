/** What `doctor` says about Docker. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { checkOneDrive, checkVersion } from '../../../../services/lab/doctor/docker.ts';
import { findComposePortProblems } from '../../../../services/launcher/ports.ts';

it.each([
  ['Compose', 'v2.2.3', 'warning'],
  ['Compose', '2.3.0', 'ok'],
  ['Compose', '2.10.2', 'ok'],
  ['Compose', 'v5.4.0-desktop.1', 'ok'],
  ['Engine', '19.03.15', 'warning'],
  ['Engine', '20.10.24+dfsg1', 'ok'],
])('rates %s %s as %s', (name, version, status) => expect(checkVersion(name, version).is).toBe(status));

it.each([
  ['C:\\Users\\amal\\OneDrive\\Desktop\\lockstep', 1],
  ['C:\\Users\\amal\\OneDrive - Manipal\\lockstep', 1],
  ['/Users/amal/Library/CloudStorage/OneDrive-Personal/lockstep', 1],
  ['C:\\not-OneDrive\\lockstep', 0],
])('gives %s %i warnings', (folder, count) =>
  expect(checkOneDrive(folder).map(({ says }) => says)).toEqual(
    Array(count).fill(expect.stringMatching(/clone or unzip .* again, outside OneDrive/)),
  ),
);

const variables = [...readFileSync('docker-compose.yml', 'utf8').matchAll(/ports: .*\$\{(\w+_PORT)/g)].map(
  ([, variable]) => variable,
);

it.each(variables)('names %s if its port is taken, unless the cluster itself has it', async (variable) => {
  await using server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  const env = { ...Object.fromEntries(variables.map((each) => [each, '0'])), [variable]: `${port}` };
  expect(await findComposePortProblems(env, [])).toEqual([
    expect.stringMatching(`^port ${port} .* is in use: .* ${variable}=(?!${port} )\\d+ into the file .env$`),
  ]);
  expect(await findComposePortProblems(env, [port])).toEqual([]);
});
