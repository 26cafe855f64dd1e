import { expect, it } from 'vitest';
import { cloneOn } from '../helpers/endurance/clone.ts';

it.each(['20.12', '22.11', '24.8'])(
  'npm test passes after npm start on Node %s',
  { timeout: 1_800_000 },
  async (version) => {
    const { run } = await cloneOn(version);
    await run('npm', 'start', '--', '--help');
    const result = await run('npm', 'test', '--', '--reporter=dot').catch((failed) => failed);
    expect(result.code, result.stderr).toBeUndefined();
  },
);
