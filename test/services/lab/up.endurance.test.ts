/**
 * Starting and stopping a cluster of processes: no way of stopping leaves anything behind, and a failed start gives a
 * short explanation.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { privateFolder } from '../../../services/launcher/run-file.ts';
import { isAlive, runLockstep, spawnLockstep, up, waitForExit } from '../../helpers/integration/lab/command-line.ts';

describe('stopping', () => {
  it.each<[string, NodeJS.Signals[], number]>([
    ['Ctrl-C', ['SIGINT'], 130],
    ['Ctrl-C twice', ['SIGINT', 'SIGINT'], 130],
    ['SIGTERM', ['SIGTERM'], 0],
  ])('by %s leaves no process and no file', async (_, signals, code) => {
    const cluster = await up(['--nodes', '1']);
    expect(statSync(cluster.folder).mode & 0o777).toBe(0o700);
    expect(statSync(join(cluster.folder, 'cluster.key'))).toMatchObject({ size: 32 });
    expect(statSync(join(cluster.folder, 'cluster.key')).mode & 0o777).toBe(0o400);
    // A paused process must not be left behind either.
    expect((await cluster.lockstep('pause', 'kmc')).code).toBe(0);
    for (const signal of signals) cluster.signal(signal);
    expect((await cluster.finished).code).toBe(code);
    expect(cluster.nodes.filter(({ pid }) => isAlive(pid))).toEqual([]);
    await expect(cluster.state()).rejects.toThrow('does not answer');
    expect(existsSync(cluster.folder)).toBe(false);
    expect(await cluster.lockstep('status')).toMatchObject({
      code: 1,
      err: expect.stringContaining('no cluster is running'),
    });
  });

  it('by Ctrl-C during startup leaves nothing either', async () => {
    const child = spawnLockstep(['up', '--nodes', '1', '--port-base', '0', '--console-port', '0'], {});
    const finished = waitForExit(child);
    const folders = () => readdirSync(privateFolder()).filter((name) => name.startsWith(`cluster-${child.pid}-`));
    await vi.waitUntil(() => folders().length > 0, { timeout: 30_000, interval: 5 });
    child.kill('SIGINT');
    expect(await finished).toEqual({ code: 130, out: '', err: '' });
    expect(folders()).toEqual([]);
  });

  it('by killing the launcher stops the nodes too', async () => {
    const cluster = await up(['--nodes', '1']);
    // A paused node cannot notice that its launcher is gone.
    expect((await cluster.lockstep('pause', 'kmc')).code).toBe(0);
    cluster.signal('SIGKILL');
    await vi.waitUntil(() => cluster.nodes.every(({ pid }) => !isAlive(pid)), { timeout: 60_000, interval: 50 });
    await expect(cluster.state()).rejects.toThrow('does not answer');
    // The next start removes the leftover files.
    await up(['--nodes', '1']);
    expect(existsSync(cluster.folder)).toBe(false);
  });
});

describe('a failed start', () => {
  const withTakenPort = async (run: (port: number) => Promise<void>): Promise<void> => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    try {
      await run(typeof address === 'object' && address !== null ? address.port : 0);
    } finally {
      server.close();
    }
  };

  it('says in one line which port is in use, and exits with 78', () =>
    withTakenPort(async (port) => {
      expect(await runLockstep(['up', '--port-base', '0', '--console-port', `${port}`])).toEqual({
        code: 78,
        out: '',
        err: expect.stringMatching(
          new RegExp(`^port ${port} \\(the console\\) is in use: run npx lockstep up --console-port \\d+\n$`),
        ),
      });
      expect(await runLockstep(['up', '--port-base', `${port - 2}`, '--console-port', '0'])).toMatchObject({
        code: 78,
        err: expect.stringMatching(
          new RegExp(`^port ${port} \\(mit\\) is in use: run npx lockstep up --port-base \\d+\n$`),
        ),
      });
    }));

  it('names the cluster from the same folder that already uses the ports', async () => {
    const { consoleUrl, url } = await up(['--nodes', '1']);
    const { code, err } = await runLockstep(['up', '--port-base', '0', '--console-port', new URL(consoleUrl).port]);
    expect([code, err.split('\n')[0]]).toEqual([
      78,
      `a cluster from this folder is already running: ${url}; to start a second one:`,
    ]);
  });

  it('lists every invalid variable, and leaves nothing running', async () => {
    const env = { LINK_DELAY: 'now and then', CLOCK: 'bogus\r', MUTEX: 'zzz', ELECTION: 'ring\r', CONSOLE_PORT: '' };
    const { code, out, err } = await runLockstep(
      ['up', '--nodes', '1', '--port-base', '0', '--console-port', '0', '--json'],
      env,
    );
    expect([code, err]).toEqual([78, '']);
    const { ok, error } = JSON.parse(out) as { ok: boolean; error: string };
    expect([ok, error.split('\n').map((line) => line.split(' is invalid')[0])]).toEqual([
      false,
      ['MUTEX=zzz', 'LINK_DELAY=now and then', 'CLOCK=bogus'],
    ]);
  });
});
