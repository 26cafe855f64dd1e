/** The failure of a user's program in a live cluster, as the node reports it and as terminals print it. */

import { printable, printableLines } from '../../shared/core/text/printable.ts';
import type { ProgramError } from '../../shared/runtime/program/process.ts';

export interface ProgramFailure {
  readonly summary: string;
  readonly output: string;
}

/** The maximum number of characters in the summary, and also in the output. */
export const maxFailureLength = 4_000;

/**
 * The returned text is safe to print. If the output is too long, its start is removed, because Python names the error
 * in the last line.
 */
export function toProgramFailure({ reason, output, position }: ProgramError): ProgramFailure {
  const summary = position === undefined ? reason : `step ${position.step} (${position.input}): ${reason}`;
  return {
    summary: printable(summary).slice(0, maxFailureLength),
    output: printableLines(output.trimEnd()).join('\n').slice(-maxFailureLength),
  };
}

/** Returns one line for each failed node, followed by its output. An output that repeats an earlier one is left out. */
export function formatProgramFailures(
  nodes: readonly { readonly name: string; readonly failure?: ProgramFailure }[],
): readonly string[] {
  const failed = nodes.flatMap(({ name, failure }) => (failure === undefined ? [] : [{ name, ...failure }]));
  return [...new Set(failed.map(({ output }) => output))].flatMap((output) => [
    ...failed.filter((failure) => failure.output === output).map(({ name, summary }) => `${name}: ${summary}`),
    ...(output === '' ? [] : output.split('\n').map((line) => `  | ${line}`)),
  ]);
}
