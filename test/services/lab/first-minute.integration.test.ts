/** What a new user reads and types first, on the default cluster of processes. */
import { expect, it, onTestFinished } from 'vitest';
import { runLockstep, spawnLockstep, waitForExit } from '../../helpers/integration/lab/command-line.ts';

it('up prints the sum of the first round, and the command that it suggests kills the leader', async () => {
  // On a busy machine the members start and answer slowly, and the mean needs all of them.
  const child = spawnLockstep(['up', '--port-base', '0', '--console-port', '0'], {
    SETTLE_MS: '6000',
    BERKELEY_GATHER_MS: '1500',
  });
  const finished = waitForExit(child);
  onTestFinished(async () => {
    child.kill('SIGINT');
    await finished;
  });
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
  });
  await expect.poll(() => out, { timeout: 60_000 }).toContain('every running clock is in sync');
  expect(out).toContain(process.env.RUNS_DIR);

  const [, terms, total, mean] = /the mean is \((.+)\) \/ 5 = (\S+) \/ 5 = (\S+) ms/.exec(out) ?? expect.fail(out);
  const offsets = terms
    .replaceAll(/([+-]) /g, '$1')
    .split(' ')
    .map(Number);
  expect(offsets).toHaveLength(5);
  expect(offsets.reduce((sum, offset) => sum + offset)).toBeCloseTo(Number(total), 5);
  expect(Math.abs(Number(total) / 5 - Number(mean))).toBeLessThan(0.05);

  const env = { CONSOLE_PORT: /Web UI +http:\/\/[\d.]+:(\d+)/.exec(out)[1] };
  const leaders = async () => JSON.parse((await runLockstep(['status', '--json'], env)).out).leaders;
  await expect.poll(leaders, { timeout: 30_000 }).toEqual(['master']);
  const suggested = /Try: +npx lockstep (.+)/.exec(out)[1].split(' ');
  expect(await runLockstep(suggested, env)).toMatchObject({
    code: 0,
    out: expect.stringContaining('master is down'),
  });
}, 120_000);
