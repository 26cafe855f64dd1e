/** Requests to the local console bypass any proxy that the environment names. */
import { spawn } from 'node:child_process';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';

async function serve(answer: string, requests: string[]): Promise<number> {
  const server: Server = createServer((request, response) => {
    requests.push(`${request.url} ${request.headers.authorization ?? ''}`);
    response.end(answer);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

it('the token is never sent to a proxy', async () => {
  const requests: string[] = [];
  const toProxy: string[] = [];
  const port = await serve('{"events":[],"next":7}', requests);
  const proxy = await serve('{"events":[],"next":0}', toProxy);
  const client = new URL('../../../../services/lab/client/console-client.ts', import.meta.url);
  const script = `import { fetchNewestSeq } from '${client}'; console.log(await fetchNewestSeq({ consoleUrl: 'http://127.0.0.1:${port}', token: 'secret' }));`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script], {
    env: { ...process.env, NODE_USE_ENV_PROXY: '1', HTTP_PROXY: `http://127.0.0.1:${proxy}`, NO_PROXY: '' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
  });
  await new Promise((resolve) => child.once('close', resolve));
  expect([out, toProxy]).toEqual(['7\n', []]);
  expect(requests).toEqual([expect.stringMatching(/^\/api\/history.* Bearer secret$/)]);
});
