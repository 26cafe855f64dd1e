/** A cluster of processes on a full disk, for which /dev/full stands in. */
import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { up } from '../../helpers/integration/lab/command-line.ts';

it.runIf(process.platform === 'linux')(
  'a kill ends no other member, and a node that cannot start says why',
  async () => {
    const cluster = await up(['--nodes', '2']);
    await cluster.until(({ leader }) => leader === 'mit');
    const savedLeader = () => JSON.parse(readFileSync(join(cluster.folder, 'kmc-state/node.json'), 'utf8')).term?.node;
    await expect.poll(savedLeader).toBe(2);
    const full = ['kmc-state/node.json.next', 'mit-state/node.json.new', 'mit.log'].map((file) =>
      join(cluster.folder, file),
    );
    rmSync(full[2]);
    for (const file of full) await vi.waitFor(() => symlinkSync('/dev/full', file));

    await cluster.send('kill', 'mit');
    await expect.poll(() => readFileSync(join(cluster.folder, 'kmc.log'), 'utf8')).toContain('could not save');
    expect((await cluster.lockstep('restart', 'mit')).err).toMatch(/mit could not start: .* free some space/);
    await cluster.until(({ leader }) => leader === 'kmc');

    for (const file of full) rmSync(file);
    await expect.poll(savedLeader).toBe(1);
  },
);
