import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { stateDirIn } from '../../../services/launcher/environment.ts';
import { launch } from '../../../services/launcher/launcher.ts';

it("stop keeps a node's state, and wipe erases it", async () => {
  const launcher = await launch({
    nodes: clusterOf(2).slice(0, 1),
    ports: { base: 0, console: 0 },
    mode: 'classic',
    mutex: 'off',
  });
  onTestFinished(() => launcher.stop(true));
  const hasState = () => existsSync(join(stateDirIn(launcher.workspace.folder, 'kmc'), 'node.json'));
  expect([await launcher.control('stop', 'kmc'), hasState()]).toEqual([{ ok: true }, true]);
  expect([await launcher.control('wipe', 'kmc'), hasState()]).toEqual([{ ok: true }, false]);
});
