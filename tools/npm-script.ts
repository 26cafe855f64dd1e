/** Runs a tool as `npm run NAME --`, with the same parser, error messages and exit codes as `lockstep`. */
import { Command } from 'commander';
import { runAsProcess } from '../services/lab/program.ts';

type Register = (program: Command) => void;

/** Gives the program the script's name in usage lines, and a help that lists only what `register` adds. */
export function asScript(name: string, register: Register): Register {
  return (program) => {
    program.name(`npm run ${name} --`);
    program.helpInformation = Command.prototype.helpInformation;
    register(program);
    program.helpCommand(program.commands.length > 0);
  };
}

export function runScript(name: string, register: Register): Promise<void> {
  // npm runs a script in the project's root, but the user's paths start from the folder in which npm was started.
  const { INIT_CWD: folder, npm_lifecycle_event: script } = process.env;
  if (script === name && folder !== undefined) process.chdir(folder);
  return runAsProcess(process.argv.slice(2), asScript(name, register));
}
