/**
 * Runs `kubectl`, always with a context that the user has named. The current context is never used, because it may be
 * any cluster.
 */
import { execFile, spawn, spawnSync } from 'node:child_process';
import type { Socket } from 'node:net';
import { ownGroup } from '../../common/platform.ts';
import { startGuard } from '../../common/program/process-group.ts';

const timeoutMs = 30_000;

export interface KubectlTarget {
  readonly context: string;
  readonly namespace: string;
}

/** `output` is the standard output, or the reason for the failure. */
export interface KubectlResult {
  readonly ok: boolean;
  readonly output: string;
}

const argumentsFor = ({ context, namespace }: KubectlTarget, args: readonly string[]): string[] => [
  `--context=${context}`,
  `--namespace=${namespace}`,
  ...args,
];

/** The last line of kubectl's error output that names a cause. */
function failureOf(error: Error | null | undefined, stderr: string): KubectlResult {
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT')
    return { ok: false, output: 'kubectl is not installed, or not on the PATH' };
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('command terminated'));
  return { ok: false, output: lines.at(-1)?.trim() ?? 'kubectl failed or did not answer in time' };
}

export function runKubectl(target: KubectlTarget, args: readonly string[]): KubectlResult {
  const { status, stdout, stderr, error } = spawnSync('kubectl', argumentsFor(target, args), {
    encoding: 'utf8',
    timeout: timeoutMs,
  });
  return status === 0 ? { ok: true, output: stdout } : failureOf(error, stderr ?? '');
}

/** Runs `kubectl` without blocking, for slow commands such as the restart of a node. */
export const runKubectlAsync = (target: KubectlTarget, args: readonly string[]): Promise<KubectlResult> =>
  new Promise((resolve) => {
    execFile('kubectl', argumentsFor(target, args), { timeout: timeoutMs }, (error, stdout, stderr) =>
      resolve(error === null ? { ok: true, output: stdout } : failureOf(error, stderr)),
    );
  });

export interface PortForward extends KubectlResult {
  close(): void;
}

/**
 * Forwards a free loopback port to `port` of `resource`, until it is closed or this process ends. On success, `output`
 * is the local port.
 *
 * kubectl runs in a process group of its own, because a command still needs the port after Ctrl-C, to undo its faults.
 */
export function forwardPort(target: KubectlTarget, resource: string, port: number): Promise<PortForward> {
  const args = argumentsFor(target, [
    'port-forward',
    '--address=127.0.0.1',
    '--pod-running-timeout=10s',
    resource,
    `:${port}`,
  ]);
  const child = spawn('kubectl', args, { ...ownGroup, stdio: ['ignore', 'pipe', 'pipe'] });
  const guard = startGuard();
  if (child.pid !== undefined) guard.add(child.pid);
  const close = (): void => void child.kill();
  // Windows has no shell for the guard.
  process.once('exit', close);
  const deadline = setTimeout(close, timeoutMs);
  let stdout = '';
  let stderr = '';
  return new Promise((resolve) => {
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr = (stderr + text).slice(-2_000);
    });
    child.stdout.setEncoding('utf8').on('data', function onOutput(text: string) {
      stdout += text;
      const [, localPort] = /127\.0\.0\.1:(\d+) /.exec(stdout) ?? [];
      if (localPort === undefined) return;
      clearTimeout(deadline);
      child.stdout.off('data', onOutput).resume();
      for (const handle of [child, guard, child.stdout as Socket, child.stderr as Socket]) handle.unref();
      resolve({ ok: true, output: localPort, close });
    });
    child.once('error', (error) => resolve({ ...failureOf(error, ''), close }));
    child.once('close', () => {
      clearTimeout(deadline);
      process.off('exit', close);
      if (child.pid !== undefined) guard.remove(child.pid);
      void guard.close();
      resolve({ ...failureOf(undefined, stderr), close });
    });
  });
}
