/** The only imports that the interface tests take from the source. If a source file moves, change this file and no other. */
import { Command } from 'commander';
import { runLab } from '../../services/lab/program.ts';

export { readConfig as readNodeConfig } from '../../services/common/config/node-config.ts';
export { variables as nodeVariables } from '../../services/common/config/variables.ts';
export { readConfig as readConsoleConfig } from '../../services/console/config.ts';
export { metrics } from '../../shared/metrics.ts';

/** The commander program that the command line builds, taken at the moment when it would parse its arguments. */
export async function loadProgram(): Promise<Command> {
  const { parseAsync } = Command.prototype;
  const programs: Command[] = [];
  Command.prototype.parseAsync = async function () {
    programs.push(this);
    return this;
  };
  try {
    await runLab(['help'], { out: () => undefined, err: () => undefined }, {});
  } finally {
    Command.prototype.parseAsync = parseAsync;
  }
  if (programs[0] === undefined) throw new Error('The command line did not call parseAsync.');
  return programs[0];
}
