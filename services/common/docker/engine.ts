/** Finds the engine behind the command `docker`, or says why it does not answer. */
import { isWindows } from '../platform.ts';
import { type DockerResult, runDocker } from './docker.ts';

interface EngineFailure {
  readonly status: 'broken-command' | 'no-answer';
  /** The cause and the remedy. */
  readonly advice: string;
  /** Docker's own message, which may be empty. */
  readonly error: string;
}

export type Engine =
  | { readonly status: 'running'; readonly version: string; readonly isPodman: boolean }
  | { readonly status: 'not-installed' }
  | EngineFailure;

/** Docker may print warnings before its error, and its usage after an empty line. */
export const errorOf = ({ output }: DockerResult): string => output.trim().split(/\r?\n\r?\n/)[0] ?? '';

/** Unlike `docker info --format`, `docker version` fails in every release if there is no engine. */
export function findEngine(): Engine {
  const engine = runDocker(['version', '--format', '{{.Server.Version}}']);
  const version = engine.output.trim();
  // Podman can act as the command `docker`, or as its engine. Docker itself has no version between 1.13 and 17.03.
  if (engine.ok) return { status: 'running', version, isPodman: /^(?:[2-9]|1[0-6])\./.test(version) };
  if (engine.code === 'ENOENT') return { status: 'not-installed' };
  // This needs no engine, so it fails only if the command is a placeholder or is broken.
  const client = runDocker(['--version']);
  return client.ok
    ? { status: 'no-answer', advice: explainNoAnswer(engine), error: errorOf(engine) }
    : { status: 'broken-command', advice: explainBrokenCommand(client), error: errorOf(client) };
}

const explainBrokenCommand = ({ output }: DockerResult): string =>
  /\bWSL\b/.test(output)
    ? 'Docker is not available in WSL: start Docker Desktop, and turn on WSL integration in its settings'
    : 'the command docker does not work: install Docker again';

function explainNoAnswer({ code, output }: DockerResult): string {
  if (code === 'ETIMEDOUT') return 'Docker Engine does not answer: restart Docker';
  const isForbidden = /permission denied|access is denied/i.test(output);
  if (/podman/i.test(output))
    return isForbidden
      ? "your account may not use this Podman socket: start your own account's Podman, and use its socket"
      : 'Podman does not answer: type podman machine start, or start its service';
  if (!isForbidden) return 'Docker Engine does not answer: start Docker Desktop, or the Docker service';
  return `your account may not use Docker: add it to the group ${isWindows ? 'docker-users' : 'docker'}, and log in again`;
}
