/** An exercise in containers, with names and ids that the Compose file does not have. */
import { expect, it, vi } from 'vitest';
import { lockstep } from '../helpers/run-command.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

it('elects the highest process of a ring in any order', async () => {
  const { code, out, err } = await lockstep(
    ...'exercise ring --order 3,5,0,1,4 --down 5 --initiator 0 --on docker'.split(' '),
  );
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('Election message is  [0, 1, 4, 3]\nProcess 4 is the new coordinator\n');
});
