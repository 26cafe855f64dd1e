/** The agent serves a console of its own release only. It outlasts a failure of kubectl. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocketServer } from 'ws';
import { Failure } from '../../../services/common/cli/failure.ts';
import { replacedCode } from '../../../services/console/control/process-channel.ts';
import { connectToKubernetes } from '../../../services/lab/client/kubernetes.ts';
import { runLab } from '../../../services/lab/program.ts';
import { release } from '../../../shared/core/release.ts';

const endpoint = vi.hoisted(() => ({ consoleUrl: '', token: 'operator' }));
vi.mock('../../../services/lab/client/find.ts', () => ({
  findCluster: () => ({ runtime: 'docker', name: 'fake', console: endpoint, control: async () => ({ ok: true }) }),
}));
vi.mock('../../../services/lab/client/kubernetes.ts', () => ({ connectToKubernetes: vi.fn() }));
vi.mock('../../../services/common/cli/interrupts.ts', () => ({
  createInterruptSignal: () => new AbortController().signal,
}));

it.each([
  [release, ['/agent'], 'another agent replaced this one'],
  ['9.0.0', [], expect.stringMatching(/Lockstep 9\.0\.0.*restart all nodes together/)],
  [undefined, [], expect.stringMatching(/an earlier Lockstep.*restart all nodes together/)],
])('meets a console of the release %s', async (theirs, expectedRoutes, expectedError) => {
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const routes = [];
  const sockets = new WebSocketServer({ noServer: true });
  const state = JSON.stringify({ release: theirs, world: 'docker', nodes: [] });
  const server = createServer((_, response) => response.end(state)).on('upgrade', (request, socket, head) => {
    routes.push(request.url);
    socket.on('error', () => undefined);
    sockets.handleUpgrade(request, socket, head, (agent) => {
      agent.send(JSON.stringify({ type: 'act', id: 1, verb: 'kill', node: 'kmc' }));
      agent.once('message', () => agent.close(replacedCode));
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  endpoint.consoleUrl = `http://127.0.0.1:${server.address().port}`;
  const err = vi.fn();
  await runLab(['agent'], { out: vi.fn(), err }, {});
  expect([routes, err.mock.calls.map(([text]) => text.trimEnd())]).toEqual([expectedRoutes, [expectedError]]);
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
