/** What `grade` must know about the engine that runs its containers. */
import { printableLines } from '../../../../shared/core/text/printable.ts';
import { exitCodes, Failure } from '../../../common/cli/failure.ts';
import { runDocker } from '../../../common/docker/docker.ts';
import { errorOf, findEngine } from '../../../common/docker/engine.ts';

export class CannotIsolate extends Failure {
  constructor(cause: string, error: string = '') {
    const lines = [
      cause,
      ...(error === '' ? [] : printableLines(`Docker says: ${error}`)),
      'grade runs each submission in a Docker container. For programs that you trust, you can add --trust instead. They can then use your files and your network.',
    ];
    super(lines.join('\n'), exitCodes.cannotStart);
  }
}

/** Docker Desktop runs the engine in a virtual machine, which may have only a part of the computer's cores and memory. */
interface LinuxEngine {
  readonly isPodman: boolean;
  readonly cores: number;
  readonly memoryBytes: number;
}

/** Throws unless the engine runs Linux containers. */
export function requireEngine(): LinuxEngine {
  const engine = findEngine();
  if (engine.status === 'not-installed')
    throw new CannotIsolate('Docker is not installed. Install it. Start Docker, and try again.');
  if (engine.status !== 'running')
    throw new CannotIsolate(`Nothing was graded, because ${engine.advice}.`, engine.error);
  const result = runDocker(['info', '--format', '{{json .}}']);
  if (!result.ok) throw new CannotIsolate('Docker does not report its cores and its memory.', errorOf(result));
  // Only Podman's own command has `host`.
  const { OSType, NCPU, MemTotal, host } = JSON.parse(result.output);
  if (OSType === 'windows')
    throw new CannotIsolate('Docker is set to Windows containers. Switch it to Linux containers.');
  return { isPodman: engine.isPodman, cores: NCPU ?? host.cpus, memoryBytes: MemTotal ?? host.memTotal };
}
