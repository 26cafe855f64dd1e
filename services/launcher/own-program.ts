/**
 * Starts a user's program once before a cluster starts, so that a wrong command or a syntax error is reported once and
 * not by every member.
 */
import type { Workload } from '../../shared/runtime/program/protocol.ts';
import { Failure, StartFailure } from '../common/cli/failure.ts';
import type { ProgramConfig } from '../common/config/program.ts';
import { probeProgram } from '../common/program/probe.ts';
import { formatProgramFailures, toProgramFailure } from '../common/program-failure.ts';

/** Throws a `Failure` if the program does not answer `init`. */
export function requireWorkingProgram(
  { command, folder }: Pick<ProgramConfig, 'command' | 'folder'>,
  part: Workload,
): void {
  const error = probeProgram(command, part, { cwd: folder });
  if (error === undefined) return;
  if (error.wrongCommand !== undefined) throw new StartFailure(error);
  throw new Failure(
    formatProgramFailures([{ name: `${command} failed at its start`, failure: toProgramFailure(error) }]).join('\n'),
  );
}
