import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { contend } from '../../../tools/bench/etcd-lock.ts';

it('a lock and an unlock cost etcd one round trip each', async () => {
  const roundTrips = [];
  const server = createServer((request, response) => {
    if (request.headers.expect !== undefined) roundTrips.push(request.headers.expect);
    roundTrips.push(request.url);
    request.resume().once('end', () => response.end('{"ID":"1","key":"k"}'));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  await contend(server.address().port, [], 1);
  expect(roundTrips).toEqual(['/v3/lease/grant', '/v3/lock/lock', '/v3/lock/unlock']);
});
