/** The scripts of a node's pod, in kubernetes/base/, with a real node and without Kubernetes. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { privateFolder } from '../../../services/launcher/run-file.ts';
import { watch } from '../../helpers/integration/node/clients.ts';
import { createLocalCluster, type Env, type LocalCluster } from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

const root = join(import.meta.dirname, '../../..');

let cluster: LocalCluster;
let env: Env;
let supervisor: ChildProcess;

const script = (name: string): string => join(cluster.folder, 'base', name);
const inPod = (name: string): string => join(env.TMPDIR, name);
const nodePid = (): number => Number(readFileSync(inPod('pid'), 'utf8'));

function startPod(more: Env = {}): Promise<{ readonly code: number | null; readonly stderr: string }> {
  supervisor = spawn('bash', [script('supervise.sh')], {
    cwd: root,
    env: { ...env, ...more },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  supervisor.stderr?.on('data', (data) => {
    stderr += data;
  });
  return once(supervisor, 'close').then(([code]) => ({ code, stderr }));
}

/** Resolves with `ok`, or with the script's error. */
const run = (name: string, argument: string): Promise<string> =>
  new Promise((resolve) =>
    execFile('bash', [script(name), argument], { cwd: root, env }, (error, _, stderr) =>
      resolve(error ? stderr.trim() : 'ok'),
    ),
  );
const control = (command: string) => run('control.sh', command);
/** Runs the liveness probe as if the last restart were long ago. */
function probe(): Promise<string> {
  rmSync(inPod('restarted'), { force: true });
  return run('alive.sh', `${cluster.port(1)}`);
}

const incarnationOtherThan = (before?: number): Promise<number> =>
  until('the node runs', async () => {
    const incarnation = (await cluster.state(1).catch(() => undefined))?.incarnation;
    return incarnation !== before && incarnation;
  });

async function command(verb: string, ...args: readonly string[]): Promise<void> {
  (await watch(cluster, 1)).socket.send(JSON.stringify({ type: 'command', id: 'c', verb, args }));
}

describe.runIf(process.platform === 'linux')("a node's pod", () => {
  beforeEach(async () => {
    cluster = await createLocalCluster('1');
    const { NODE_ID, ...settings } = cluster.env(1);
    env = {
      ...settings,
      HOSTNAME: 'node-0',
      TMPDIR: join(cluster.folder, 'tmp'),
      CGROUP: cluster.folder,
      PATH: `${dirname(process.execPath)}${delimiter}${process.env.PATH}`,
      NODE_COMPILE_CACHE: join(privateFolder(), 'compiled'),
    };
    cpSync(join(root, 'kubernetes/base'), script(''), { recursive: true });
    writeFileSync(script('nodes'), '1 n1 0 0\n');
    mkdirSync(env.TMPDIR);
  });
  afterEach(async () => {
    if (supervisor.kill()) await once(supervisor, 'exit');
    await cluster.close();
  });

  it('outlasts every injected fault, passes its probe meanwhile, and ends cleanly while the node is paused', async () => {
    const ended = startPod();
    let incarnation = await incarnationOtherThan();
    expect(await probe()).toBe('ok');

    await command('crash');
    incarnation = await incarnationOtherThan(incarnation);

    await command('pause', '10min');
    await until('the node is paused', () => existsSync(inPod('paused')));
    expect([await probe(), await control('pause'), await control('resume')]).toEqual([
      'ok',
      'it is already paused',
      'ok',
    ]);
    expect((await cluster.state(1)).incarnation).toBe(incarnation);
    expect(await control('resume')).toBe('it is not paused');

    expect([await control('kill'), await probe(), await control('kill')]).toEqual(['ok', 'ok', 'it is not running']);
    await expect(cluster.state(1)).rejects.toThrow();
    expect(existsSync(join(env.STATE_DIR, 'node.json'))).toBe(true);
    expect(await control('wipe')).toBe('ok');
    expect(existsSync(join(env.STATE_DIR, 'node.json'))).toBe(false);
    expect(await control('restart')).toBe('ok');
    incarnation = await incarnationOtherThan(incarnation);

    await command('kill', '10min');
    expect(await control('restart')).toBe('ok');
    await incarnationOtherThan(incarnation);

    expect(await control('pause')).toBe('ok');
    supervisor.kill();
    expect(await ended).toEqual({ code: 0, stderr: '' });
    expect(await probe()).toMatch(/nothing listens/);
  });

  it('fails if the node runs out of memory', async () => {
    const ended = startPod();
    await until('the node has a process', () => existsSync(inPod('pid')) && nodePid() > 0);
    writeFileSync(join(cluster.folder, 'memory.events'), 'oom 1\noom_kill 1\n');
    process.kill(nodePid(), 'SIGKILL');
    expect(await ended).toEqual({ code: 137, stderr: "n1 ran out of memory: raise the container's memory limit\n" });
  });

  it.each([
    [{ CLOCK: 'sundial' }, 'CLOCK=sundial is invalid'],
    [{ HOSTNAME: 'node-8' }, 'no line for the pod node-8'],
  ])('fails with %o', async (settings, message) =>
    expect(await startPod(settings)).toEqual({ code: 78, stderr: expect.stringContaining(message) }),
  );
});
