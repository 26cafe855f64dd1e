/** `lockstep up` rejects wrong settings of a user's program before it starts a cluster. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { lockstep } from '../../../helpers/run-command.ts';

beforeEach(() => void vi.stubEnv('MODE', ''));
afterEach(() => void vi.unstubAllEnvs());

it.each([
  [['--election', 'program'], '--election program needs the command that starts your program'],
  [['--program', 'python3 bully.py'], 'add --clock program, --election program or --mutex program'],
  [
    ['--clock', 'program', '--mutex', 'program', '--program', 'x'],
    '--clock program and --mutex program cannot be combined',
  ],
  [['--mutex', 'program', '--program', ' '], '--program is empty'],
  [['--election', 'program', '--mode', 'safe', '--program', 'x'], 'MODE=safe cannot be used with ELECTION=program'],
  [['--mutex', 'program', '--program', 'no-such-interpreter lock.py'], 'there is no command no-such-interpreter'],
])('%j', async (args, error) => {
  expect(await lockstep('up', ...args)).toMatchObject({ code: 2, err: expect.stringContaining(error) });
});

it('names the variables if the settings come from the environment', async () => {
  vi.stubEnv('CLOCK', 'program');
  expect(await lockstep('up')).toMatchObject({
    code: 78,
    err: expect.stringContaining('CLOCK=program needs the command'),
  });
});

it('shows the output of a program that fails at its start', async () => {
  expect(await lockstep('up', '--mutex', 'program', '--program', '>&2 echo SyntaxError&& exit 1')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/exited with code 1\n {2}\| SyntaxError/),
  });
});
