import type { Command } from 'commander';
import { commandSources, registerCommands } from '../../../services/lab/commands/index.ts';
import { createProgram } from '../../../services/lab/program.ts';

/** The Commander program of the command line, with all commands. */
export const loadProgram = (): Promise<Command> =>
  createProgram({ out: () => undefined, err: () => undefined }, async (program) => {
    for (const { commands } of commandSources) await registerCommands(program, commands);
  });
