import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { hasSignals } from '../../../services/common/platform.ts';
import { startChild } from '../../../services/launcher/child.ts';

it.skipIf(!hasSignals)('a child that another program has paused still stops gracefully', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-child-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const script = join(folder, 'child.cjs');
  writeFileSync(
    script,
    "process.on('SIGTERM', () => process.exit(0)).on('disconnect', () => process.exit(1)).send({ type: 'ready' });",
  );
  const child = startChild({ name: 'child', script, env: {}, logFile: join(folder, 'log') }, () => undefined);
  await child.ready;
  process.kill(child.pid, 'SIGSTOP');
  expect(await child.stop(20_000)).toEqual({ code: 0, signal: null });
});
