/** The script that restarts the program of a container. Here, the program is a line of bash. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { hasSignals } from '../../../services/common/platform.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

const script = fileURLToPath(new URL('../../../services/node/supervise.sh', import.meta.url));

/** `ended` waits for every process that still has the script's output open. */
function supervise(program: string) {
  const child = spawn('bash', [script, 'bash', '-c', program], { cwd: temporaryFolder() });
  onTestFinished(() => void child.kill());
  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) child[stream].on('data', (text) => (output[stream] += text));
  return { child, output, ended: once(child, 'close').then(([code]) => ({ code, ...output })) };
}

describe.runIf(hasSignals)('supervise.sh', () => {
  it.each([
    ['kill -KILL $$', 137],
    ['exit 1', 1],
  ])('starts the program again after %s, and ends what it left running', async (end, status) => {
    const { ended } = supervise(`echo run; [ -e ran ] && exit; touch ran; sleep 600 & ${end}`);
    const stderr = `the process exited with code ${status}, and starts again\n`;
    expect(await ended).toEqual({ code: 0, stdout: 'run\nrun\n', stderr });
  });

  it('ends after an error in the settings', async () => {
    expect(await supervise('echo run; exit 78').ended).toEqual({ code: 78, stdout: 'run\n', stderr: '' });
  });

  it.each([
    ['running', 'echo run'],
    ['paused', '(kill -STOP $$; echo run) &'],
  ])('passes SIGTERM to a %s program, and does not start it again', async (_, begin) => {
    const { child, output, ended } = supervise(`trap 'echo left; exit 3' TERM; ${begin}\nsleep 600 & wait`);
    await expect.poll(() => output.stdout, { timeout: 20_000 }).toBe('run\n');
    child.kill();
    expect(await ended).toEqual({ code: 3, stdout: 'run\nleft\n', stderr: '' });
  });
});
