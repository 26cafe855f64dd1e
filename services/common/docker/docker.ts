/** Runs the `docker` command on the host. No Lockstep container has access to the Docker engine. */
import { execFile, spawnSync } from 'node:child_process';
import { dockerFolder } from '../package.ts';

const defaultTimeoutMs = 30_000;
/** A console's log can be long, and the token is at its start. */
const maxOutputBytes = 64 * 2 ** 20;

export interface DockerResult {
  readonly ok: boolean;
  /** The standard output after a success, and otherwise Docker's message. */
  readonly output: string;
  /** Why `docker` did not run to its end, such as `ENOENT` or `ETIMEDOUT`. */
  readonly code?: string | undefined;
}

/** Docker Desktop's placeholder in WSL writes its message to the standard output. */
const messageOf = (stdout: string | null, stderr: string | null): string =>
  [stdout, stderr]
    .map((text) => text?.trim())
    .filter(Boolean)
    .join('\n');

/** Runs `docker` in the project's folder. If Docker is not installed, the result is a failure. */
export function runDocker(args: readonly string[], timeoutMs: number = defaultTimeoutMs): DockerResult {
  const { status, stdout, stderr, error } = spawnSync('docker', args, {
    cwd: dockerFolder,
    encoding: 'utf8',
    timeout: timeoutMs,
    maxBuffer: maxOutputBytes,
  });
  return {
    ok: status === 0,
    output: status === 0 ? stdout : messageOf(stdout, stderr),
    code: (error as NodeJS.ErrnoException | undefined)?.code,
  };
}

/** Runs `docker` without blocking, for slow commands such as the restart of a container. */
export const runDockerAsync = (args: readonly string[]): Promise<DockerResult> =>
  new Promise((resolve) => {
    execFile('docker', args, { cwd: dockerFolder, timeout: defaultTimeoutMs }, (error, stdout, stderr) =>
      resolve({ ok: error === null, output: error === null ? stdout : messageOf(stdout, stderr) }),
    );
  });
