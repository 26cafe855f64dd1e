/** The shell commands that `lockstep check` suggests after a failure. */
import { diagramSpan } from '../../../shared/teaching/assignments/diagram-span.ts';
import type { Failure } from '../../../shared/teaching/assignments/types.ts';
import { formatCommand, formatProgramArguments } from '../../common/program/command.ts';
import type { FailureFiles } from './failure-files.ts';
import type { Program } from './options.ts';
import { formatStep } from './text.ts';

/**
 * The command runs only the failing seed. It then shrinks the failure (searches for a smaller run that fails too)
 * again, and finds the same run. `path` is the assignment's folder, if the reader of the command has it there.
 */
export function formatReplayCommand(
  lockstep: readonly string[],
  { trial }: Failure,
  { command, answerMs, build }: Program,
  path: string = trial.assignment,
): string {
  const timeout = answerMs === undefined ? [] : ['--timeout', `${answerMs}ms`];
  const options = [
    '--stage',
    trial.stage,
    '--seed',
    `${trial.seed}`,
    '--seeds',
    '1',
    ...timeout,
    ...(build === undefined ? [] : ['--build', build]),
  ];
  return `${formatCommand([...lockstep, 'check', path, ...options])} ${formatProgramArguments(command)}`;
}

export function formatFileSteps(
  lockstep: readonly string[],
  failure: Failure,
  { command }: Program,
  files: FailureFiles,
  path: string = failure.trial.assignment,
): readonly string[] {
  const { folder, history, diagram, suspectInput } = files;
  const { fromUs, untilUs } = diagramSpan(failure);
  const span = [
    '--from',
    `${Math.floor(fromUs / 1_000) / 1_000}s`,
    '--until',
    `${Math.ceil(untilUs / 1_000) / 1_000}s`,
  ];
  const open = formatCommand([...lockstep, 'replay', history, '--web', ...span]);
  const feed = (input: string): string =>
    `${formatCommand([...lockstep, 'check', path, '--input', input])} ${formatProgramArguments(command)}`;
  return [
    ...formatStep(`See it in the web UI, or open ${diagram}`, open),
    ...(suspectInput === undefined ? [] : formatStep("Give one node's input to your program", feed(suspectInput))),
    `${folder} also has the scenario and the input of every node.`,
  ];
}
