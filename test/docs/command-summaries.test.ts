/** The summaries behind `lockstep help` are current. `npm run generate` generates them again. */
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { loadProgram } from '../helpers/interface/source.ts';

const program = await loadProgram();

const optionsOf = (command) => [
  ...command.options.flatMap(({ long }) => long ?? []),
  ...command.commands.flatMap(optionsOf),
];

it('summaries.json matches the definitions of the commands', async () => {
  const help = program.createHelp();
  const commands = program.commands.map((command) => [
    command.name(),
    { term: help.subcommandTerm(command), description: help.subcommandDescription(command) },
  ]);
  const current = { commands: Object.fromEntries(commands), options: [...new Set(optionsOf(program))] };
  await expect(`${JSON.stringify(current, null, 2)}\n`, 'Run: npm run generate').toMatchFileSnapshot(
    resolve('services/lab/help/summaries.json'),
  );
});
