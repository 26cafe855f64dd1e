/** Whole nodes on loopback, with a disk that never finishes a write in the background. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { NodeRuntime } from '../../../services/node/runtime.ts';
import { createLocalCluster } from '../../helpers/integration/node/local-cluster.ts';
import { controlDisk } from '../../helpers/unit/controlled-disk.ts';

/** Returns the messages of the nodes, each with what its sender had on disk when it left. */
async function startNodes(nodes, env) {
  controlDisk();
  const cluster = await createLocalCluster(...nodes);
  const sent = [];
  const { transmit } = NodeRuntime.prototype;
  const spy = vi.spyOn(NodeRuntime.prototype, 'transmit').mockImplementation(function (envelope, ...rest) {
    const onDisk = JSON.parse(readFileSync(join(cluster.env(envelope.from).STATE_DIR, 'node.json'), 'utf8'));
    sent.push({ ...envelope.message, onDisk });
    transmit.call(this, envelope, ...rest);
  });
  onTestFinished(async () => {
    await cluster.close();
    spy.mockRestore();
  });
  for (const node of nodes) await cluster.start(Number.parseInt(node, 10), env);
  return (kind) => vi.waitUntil(() => sent.find((message) => message.kind === kind), { timeout: 50_000 });
}

it('the winner of plain Bully announces itself without waiting for the disk', async () => {
  const first = await startNodes(['1', '2'], { MUTEX: 'off' });
  expect((await first('bully.coordinator')).onDisk.term).toBeNull();
});

it('the ledger answers only when the write is on disk', async () => {
  const first = await startNodes(['103:ledger', '1'], { MUTEX: 'ricart-agrawala', MUTEX_THINK_MS: '50' });
  expect((await first('ledger.accepted')).onDisk.register).toBeDefined();
});
