/** The connection between two whole nodes on loopback. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Link } from '../../../../services/node/mesh/link.ts';
import { Redial } from '../../../../services/node/mesh/redial.ts';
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

it('dials a peer as soon as it has started, and holds no message back without a pause', async () => {
  const afterFailure = vi.spyOn(Redial.prototype, 'afterFailure').mockReturnValue({ delayMs: 3_600_000 });
  const confirm = vi.spyOn(Link.prototype, 'confirm');
  await cluster.start(1, env);
  await expect.poll(() => afterFailure).toHaveBeenCalled();
  await cluster.start(2, env);
  await expectLeader('n2');
  // Each end confirms a new link once.
  expect(confirm).toHaveBeenCalledTimes(new Set(confirm.mock.contexts).size);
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
