/** Tries a command once, so that a wrong one is reported before a cluster or a long run starts. */

import { nodeId } from '../../../shared/core/protocol.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';
import {
  type InputLine,
  programLimits,
  protocolVersion,
  type Workload,
} from '../../../shared/runtime/program/protocol.ts';
import type { ProgramCommand } from './command.ts';
import { createProgramLauncher, type LauncherOptions } from './launcher.ts';

export const probeNodes: readonly number[] = [1, 2, 3];

/** The `init` of node 1 of three. */
export function formatProbeLine(workload: Workload): string {
  const init: InputLine = {
    step: 1,
    now: 0,
    clock: 0,
    type: 'init',
    protocol: protocolVersion,
    workload,
    id: 1,
    nodes: probeNodes,
    seed: 0,
    stored: null,
  };
  return JSON.stringify(init);
}

/** Starts the program and sends it `init`. Returns the error if it gives no answer. */
export function probeProgram(
  command: ProgramCommand,
  workload: Workload,
  options?: LauncherOptions,
): ProgramError | undefined {
  const launcher = createProgramLauncher(command, options);
  try {
    launcher.launch(nodeId(1)).ask(formatProbeLine(workload), programLimits.answerMs * programLimits.initFactor);
    return undefined;
  } catch (error) {
    if (error instanceof ProgramError) return error;
    throw error;
  } finally {
    launcher.close();
  }
}
