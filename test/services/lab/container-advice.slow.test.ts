import { expect, it } from 'vitest';
import { runLab } from '../../../services/lab/program.ts';

it.each([
  [{ LOCKSTEP_CONSOLE: 'set' }, 'exercise bully -- python-missing', true],
  [{ LOCKSTEP_CONSOLE: 'set' }, 'exercise bully --nodes 99', false],
  [{ LOCKSTEP_CONSOLE: 'set' }, 'check bully -- python-missing', true],
  [{ LOCKSTEP_CONSOLE: 'set' }, 'check bully -- node missing.mjs', true],
  [{ LOCKSTEP_CONSOLE: 'set' }, 'check bully -- other-missing', false],
  [{}, 'exercise bully -- python-missing', false],
])('with %j, the error of %s names the web UI: %s', async (env, command, isNamed) => {
  let message = '';
  const code = await runLab(command.split(' '), { err: (text) => (message += text) }, env);
  expect([code, message.includes('web UI')]).toEqual([2, isNamed]);
});
