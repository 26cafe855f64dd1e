/** The connection between two whole nodes on loopback. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Link } from '../../../../services/node/mesh/link.ts';
import { Redial } from '../../../../services/node/mesh/redial.ts';
import { Transport } from '../../../../services/node/mesh/transport.ts';
import { createLocalCluster } from '../../../helpers/integration/node/local-cluster.ts';

/** With pings this rare, no delay of a busy machine counts as a pause. */
const env = { PING_MS: '60000', MUTEX: 'off' };
let cluster;
beforeEach(async () => {
  cluster = await createLocalCluster('1', '2');
});
afterEach(async () => {
  await cluster.close();
  vi.restoreAllMocks();
});
const expectLeader = (name) => expect.poll(async () => (await cluster.state(1)).leader).toBe(name);

/** Starts node 2 while node 1 waits an hour for its next attempt to dial it. */
async function startLate(host) {
  const afterFailure = vi.spyOn(Redial.prototype, 'afterFailure').mockReturnValue({ delayMs: 3_600_000 });
  const [confirm, send] = [vi.spyOn(Link.prototype, 'confirm'), vi.spyOn(Transport.prototype, 'send')];
  const start = vi.spyOn(Transport.prototype, 'start');
  const variables = { ...env, CLUSTER: cluster.cluster.replaceAll('127.0.0.1', host) };
  await cluster.start(1, variables);
  await expect.poll(() => afterFailure).toHaveBeenCalled();
  await cluster.start(2, variables);
  /** The messages that asked for a connection before it was open. Nodes send some when their wait for members ends. */
  const listRequests = () =>
    send.mock.calls
      .filter((_, i) => send.mock.invocationCallOrder[i] < confirm.mock.invocationCallOrder[0])
      .filter(([, frame]) => frame.withoutLink === 'connect');
  return { confirm, transports: start.mock.contexts, listRequests };
}

// A node announces its start only to peers that have a host name.
it('dials a peer as soon as it has started, and holds no message back without a pause', async () => {
  const { confirm, listRequests } = await startLate('localhost');
  await expectLeader('n2');
  expect(listRequests()).toEqual([]);
  // Each end confirms a new link once.
  expect(confirm).toHaveBeenCalledTimes(new Set(confirm.mock.contexts).size);
});

it('dials a peer without a host name as soon as that peer has a message', async () => {
  const { confirm, transports, listRequests } = await startLate('127.0.0.1');
  transports[1].send(1, { withoutLink: 'connect', encode: () => undefined });
  await expect.poll(() => confirm).toHaveBeenCalled();
  expect(listRequests()).toHaveLength(1);
});

it('knows how long a closed connection was open, so that a short one is not dialled again at once', async () => {
  const afterClose = vi.spyOn(Redial.prototype, 'afterClose');
  const beganMs = performance.now();
  const leader = await cluster.start(2, env);
  await cluster.start(1, env);
  await expectLeader('n2');
  await cluster.stop(leader);
  await expect.poll(() => afterClose).toHaveBeenCalled();
  expect(afterClose.mock.calls[0][1]).toBeLessThan(performance.now() - beganMs);
});
