/** Asks Docker on the host: no container of ours may reach it. */
import { execFile, spawnSync } from 'node:child_process';
import { dockerFolder } from '../../common/package.ts';
import type { Result } from '../../console/control/outside.ts';

const answerMs = 30_000;
/** The log of a console may be long, and the token stands at its start. */
const longestOutput = 64 * 2 ** 20;

const startsWithinMs = 180_000;

/** Or `down` would leave the containers of a profile behind. */
const everyProfile = ['--profile', 'ten'] as const;

/** A cluster of its own beside the default one: the project's Compose file with `override` laid over it. */
export function composeProject(project: string, override: string, env: Readonly<Record<string, string>>): (...args: readonly string[]) => Result {
  return (...args) => {
    const { ok, output } = docker(
      ['compose', '-p', project, ...everyProfile, '-f', 'docker-compose.yml', '-f', override, ...args],
      env,
      startsWithinMs,
    );
    return ok ? { ok } : { ok, error: output.trim().split('\n').at(-1) ?? 'docker is missing' };
  };
}

/** Runs docker in the project's folder; not there counts as failed. */
export function docker(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  withinMs: number = answerMs,
): { readonly ok: boolean; readonly output: string } {
  const { status, stdout, stderr } = spawnSync('docker', args, {
    cwd: dockerFolder,
    encoding: 'utf8',
    timeout: withinMs,
    maxBuffer: longestOutput,
    env: { ...process.env, ...env },
  });
  return { ok: status === 0, output: status === 0 ? stdout : `${stderr ?? ''}` };
}

/** The same for what may take a while, such as the restart of a container: this process goes on meanwhile. */
export const dockerMeanwhile = (args: readonly string[]): Promise<{ readonly ok: boolean; readonly output: string }> =>
  new Promise((resolve) => {
    execFile('docker', args, { cwd: dockerFolder, timeout: answerMs }, (error, stdout, stderr) =>
      resolve({ ok: error === null, output: error === null ? stdout : stderr }),
    );
  });
