import { expect, it } from 'vitest';
import { registerCommands } from '../../../services/lab/commands/index.ts';
import { createProgram } from '../../../services/lab/program.ts';

async function parse(name, ...words) {
  const program = await createProgram({}, (root) => registerCommands(root, [name]));
  const command = program.commands.find((each) => each.name() === name);
  command.parseOptions(words);
  const options = command.opts();
  return options.messages?.unusedWords ?? options;
}

it.each([
  ['simulate', '--down', '4', '5', ','],
  ['simulate', '--initiators', '1', '2,3', ','],
  ['compare', '--election', 'bully', 'ring', ','],
  ['nemesis', '--kinds', 'kill', 'pause', ','],
  ['export', '--messages', 'clock', 'lock', ','],
  ['search', '--quorums', '1,2', '2,3/1,3', '/'],
])('%s adds to the list of %s', async (name, option, first, second, separator) =>
  expect(await parse(name, option, first, option, second)).toEqual(
    await parse(name, option, first + separator + second),
  ),
);
