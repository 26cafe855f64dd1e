import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const entry = join(import.meta.dirname, '../../../../services/lab/lockstep.cjs');

// Most of these states still wait for their turn when the search ends.
it('keeps neither the visited nor the waiting states in the heap', () => {
  const search = 'search ricart-agrawala --nodes 4 --states 30000 --json'.split(' ');
  const { stdout, stderr } = spawnSync(process.execPath, ['--max-old-space-size=64', entry, ...search], {
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toEqual({ states: expect.closeTo(30_000, -2), complete: false, violation: null });
});
