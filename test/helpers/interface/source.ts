/**
 * The only imports that the interface tests take from the source. If a source file moves, change this file and no
 * other.
 */
import type { Command } from 'commander';
import { registerAllCommands } from '../../../services/lab/commands/index.ts';
import { createProgram } from '../../../services/lab/program.ts';

export { readConfig as readNodeConfig } from '../../../services/common/config/node-config.ts';
export { variables as nodeVariables } from '../../../services/common/config/variables.ts';
export { readConfig as readConsoleConfig } from '../../../services/console/config.ts';
export { metrics } from '../../../shared/runtime/metrics/metrics.ts';

/** The Commander program of the command line, with all commands. */
export const loadProgram = (): Promise<Command> =>
  createProgram({ out: () => undefined, err: () => undefined }, registerAllCommands);

export { parseUrlState } from '../../../services/web/data/state/url-state.ts';
export { assignments } from '../../../shared/teaching/assignments/index.ts';
export { assignmentInvariants } from '../../../shared/teaching/assignments/invariants.ts';
