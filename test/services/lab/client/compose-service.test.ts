/**
 * Commands in the Compose service `lockstep`: the token comes from the console's file, and faults go through the
 * console.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { writeTokenFile } from '../../../../services/console/access/token-file.ts';
import { clusterOfService } from '../../../../services/lab/client/compose-service.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { hasFileModes } from '../../../helpers/platform.ts';
import { nodeView, stateView } from '../../../helpers/unit/frames.ts';

function environment(LOCKSTEP_CONSOLE) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-token-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return { LOCKSTEP_CONSOLE, TOKEN_FILE: join(folder, 'token') };
}

it('is not used outside that service', () => expect(clusterOfService({})).toBeUndefined());

it('says that no cluster runs if the console has never written its token', () => {
  expect(() => clusterOfService(environment('http://127.0.0.1:1'))).toThrow('no cluster is running');
});

it('sends a timed fault to the console with the token, which only its owner can read', async () => {
  const state = stateView({ nodes: [nodeView('kmc', {}, { id: 1 }), nodeView('p10', {}, { id: 10 })] });
  const requests: unknown[] = [];
  const server = createServer((request, response) => {
    if (request.url === '/api/state') return void response.end(JSON.stringify(state));
    void json(request).then((body) => {
      requests.push({ authorization: request.headers.authorization, body });
      response.end('{"ok":true}');
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const env = environment(`http://127.0.0.1:${(server.address() as { port }).port}`);
  expect(writeTokenFile(env, 'sixteen-characters')).toBeUndefined();
  if (hasFileModes) expect(statSync(env.TOKEN_FILE).mode & 0o777).toBe(0o600);
  const cluster = clusterOfService(env);
  const nodes = await cluster?.listNodes();
  expect(nodes.map(({ id, name }) => `${id}=${name}`)).toEqual(['1=kmc', '10=p10', '100=console']);
  await expect(cluster?.control('pause', 'kmc', seconds(3))).resolves.toEqual({ ok: true });
  expect(requests).toMatchObject([
    { authorization: 'Bearer sixteen-characters', body: { verb: 'pause', args: ['kmc', '3000000us'] } },
  ]);
});

it('returns a warning if the token cannot be written', () => {
  const TOKEN_FILE = join(environment('').TOKEN_FILE, 'missing', 'token');
  expect(writeTokenFile({ TOKEN_FILE }, 'sixteen-characters')).toContain(`TOKEN_FILE=${TOKEN_FILE} cannot be written`);
});
