/**
 * PowerShell may remove the bare `--` before the command of a user's program, as in `check bully -- java -cp . Bully`.
 * Lockstep would then take the program's options for its own.
 */
import type { Command } from 'commander';

/**
 * Inserts `--` before the program's command if that has an option with a single dash, since Lockstep has only `-h`. An
 * unknown option with two dashes stays an error, with advice, because it is more likely a typing mistake.
 */
export function restoreSeparator(command: Command, args: readonly string[]): readonly string[] {
  const subcommand = command.commands.find((each) => each.name() === args[0]);
  if (subcommand !== undefined) return [subcommand.name(), ...restoreSeparator(subcommand, args.slice(1))];
  const { options, registeredArguments } = command;
  const last = registeredArguments.at(-1);
  if (last?.name() !== 'command' || !last.variadic || args.includes('--')) return args;
  const isValue = (index: number): boolean =>
    options.some(({ long, required }) => required && long === args[index - 1]);
  const operands = [...args.keys()].filter((index) => !isValue(index) && !args[index]?.startsWith('-'));
  const start = operands[registeredArguments.length - 1] ?? args.length;
  const rest = args.filter((_, index) => index > start && !isValue(index));
  if (rest.some((word) => /^-(?!h$)[a-z]/i.test(word))) return args.toSpliced(start, 0, '--');
  if (rest.some((word) => word.startsWith('--') && !options.some(({ long }) => long === word.split('=')[0])))
    command.showHelpAfterError(
      'If the option belongs to your program, put "--" before its command. PowerShell needs the quotes.',
    );
  return args;
}
