/** A Compose project that exists only during a run or a benchmark. */
import { spawnSync } from 'node:child_process';
import { cannotStart } from '../../common/cli/failure.ts';
import { ownGroup } from '../../common/platform.ts';
import { explainExit, startChild } from './child.ts';

interface ProjectSettings {
  readonly name: string;
  /** The folder with docker-compose.yml. */
  readonly folder: string;
  /** Further options of `docker compose`, such as an override file. */
  readonly options: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** An image that is removed with the project. */
  readonly image?: string;
  /** Kills the command that is running. */
  readonly signal?: AbortSignal | undefined;
}

export interface TemporaryProject {
  /** Runs `docker compose` and returns its output. Throws if it fails. */
  compose(...args: readonly string[]): Promise<string>;
  /** Removes the containers, networks and volumes. This also happens when the process exits. */
  remove(): void;
}

const removeTimeoutMs = 180_000;

export function createTemporaryProject({
  name,
  folder: cwd,
  options,
  env,
  image,
  signal,
}: ProjectSettings): TemporaryProject {
  const prefix = ['compose', '-p', name, '-f', 'docker-compose.yml', ...options];
  let isRunningCommand = false;

  // In its own process group, the removal survives another Ctrl-C.
  const runNow = (args: readonly string[]): void =>
    void spawnSync('docker', args, { cwd, env, ...ownGroup, stdio: 'ignore', timeout: removeTimeoutMs });
  const down = (): void => runNow([...prefix, 'down', '--volumes', '--timeout', '0']);

  function remove(): void {
    process.off('exit', remove);
    down();
    // The engine finishes the requests of a command that was killed, so a container can appear during the first `down`.
    if (isRunningCommand) down();
    if (image !== undefined) runNow(['image', 'rm', image]);
  }

  async function compose(...args: readonly string[]): Promise<string> {
    signal?.throwIfAborted();
    isRunningCommand = true;
    const child = startChild('docker', [...prefix, ...args], { cwd, env, stopSignal: 'SIGKILL' });
    signal?.addEventListener('abort', child.stop);
    const result = await child.result;
    isRunningCommand = signal?.aborted === true;
    if (result.code !== 0) throw cannotStart(`docker compose ${args[0]} failed: ${explainExit(result)}`);
    return result.stdout;
  }

  process.once('exit', remove);
  return { compose, remove };
}
