/**
 * The agent reaches a console of this version, and one of version 0.1.0, which has only the route /hands. It outlasts a
 * failure of kubectl.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocketServer } from 'ws';
import { connectToKubernetes } from '../../../services/lab/client/kubernetes.ts';
import { Failure } from '../../../services/lab/failure.ts';
import { runLab } from '../../../services/lab/program.ts';

const endpoint = vi.hoisted(() => ({ consoleUrl: '', token: 'operator' }));
vi.mock('../../../services/lab/client/find.ts', () => ({
  findCluster: () => ({ runtime: 'docker', name: 'fake', console: endpoint, control: async () => ({ ok: true }) }),
}));
vi.mock('../../../services/lab/client/kubernetes.ts', () => ({ connectToKubernetes: vi.fn() }));
vi.mock('../../../services/lab/interrupts.ts', () => ({ createInterruptSignal: () => new AbortController().signal }));

it.each([
  ['agent', '/agent', ['/agent'], 'another agent replaced this one'],
  ['hands', '/hands', ['/agent', '/hands'], 'another agent replaced this one'],
  ['agent', 'no route', ['/agent', '/hands'], 'the console refused the agent (status 404)'],
])('lockstep %s, with a console that has %s', async (command, route, expectedRoutes, expectedError) => {
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const routes = [];
  const sockets = new WebSocketServer({ noServer: true });
  const server = createServer().on('upgrade', (request, socket, head) => {
    routes.push(request.url);
    socket.on('error', () => undefined);
    if (request.url !== route)
      return void socket.end('HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
    sockets.handleUpgrade(request, socket, head, (agent) => {
      agent.send(JSON.stringify({ type: 'act', id: 1, verb: 'kill', node: 'kmc' }));
      agent.once('message', () => agent.close(1001, 'another agent'));
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  endpoint.consoleUrl = `http://127.0.0.1:${server.address().port}`;
  const err = vi.fn();
  await runLab([command], { out: vi.fn(), err }, {});
  expect([routes, err.mock.calls]).toEqual([expectedRoutes, [[`${expectedError}\n`]]]);
});

it('tries again after kubectl has failed, and undoes its timed faults when an error ends it', async () => {
  const log = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const server = createServer((_, response) => response.writeHead(403).end());
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  endpoint.consoleUrl = `http://127.0.0.1:${server.address().port}`;
  const undoTimedFaults = vi.fn(async () => [{ ok: false, error: 'cannot resume kmc' }]);
  const cluster = { runtime: 'kubernetes', name: 'fake', console: endpoint, undoTimedFaults, close: vi.fn() };
  connectToKubernetes
    .mockResolvedValueOnce(cluster)
    .mockRejectedValueOnce(new Failure('kubectl failed'))
    .mockResolvedValueOnce(cluster);
  const err = vi.fn();
  await runLab(['agent', '--kubernetes', 'fake'], { out: vi.fn(), err }, {});
  expect(err.mock.calls).toEqual([['the console refused the agent (status 403)\n']]);
  expect(log.mock.calls.flat()).toEqual(
    expect.arrayContaining(['trying again: kubectl failed\n', 'cannot resume kmc\n']),
  );
  expect(undoTimedFaults).toHaveBeenCalledOnce();
  expect(cluster.close).toHaveBeenCalledTimes(2);
});
