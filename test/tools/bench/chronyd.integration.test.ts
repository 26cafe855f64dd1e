import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';

it.skipIf(process.platform === 'win32')('the clock benchmark says why chronyd did not start', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-chronyd-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'chronyd'), '#!/bin/sh\necho "Could not open $6" >&2\nexit 1\n', { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
  const { startChrony } = await import('../../../tools/bench/chronyd.ts');
  const chrony = await startChrony(undefined, 1);
  onTestFinished(() => chrony.stop());
  await expect
    .poll(() => chrony.errors().catch(({ message }) => message))
    .toMatch(/^chronyd does not run: Could not open .*\n.*--with none$/);
});
