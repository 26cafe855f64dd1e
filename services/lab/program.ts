/**
 * The `lockstep` command line: parses the arguments, runs a command, and reports errors.
 *
 * A usage error states what is allowed and exits with code 2. A `Failure` or an operating system error is printed as
 * one line. A stack trace is printed only for a bug in Lockstep itself.
 */

import { Command, CommanderError } from 'commander';
import { matchName } from '../../shared/core/text/names.ts';
import { tokenise } from '../../shared/runtime/faults/tokeniser.ts';
import { commandNames } from '../../shared/scenarios/command-names.ts';
import { exitCodes, Failure, isSystemError, lackOf, reasonOf } from '../common/cli/failure.ts';
import { adaptCommands, adviseInContainer } from '../common/cli/invocation.ts';
import { version } from '../common/package.ts';
import { registerCommands } from './commands/index.ts';
import { formatMainHelp, helpTopics, subcommandTerm } from './help/help.ts';
import { adaptToContainer, isInContainer } from './in-container.ts';
import { detectConsumedOptions } from './npm.ts';
import { restoreSeparator } from './separator.ts';

/** Receives help, usage and error messages. Commands write their results directly to the process's own output. */
export interface OutputWriters {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
}

/** Adds commands to the program. */
type Register = (program: Command) => Promise<void> | void;

/** Returns the Commander program with the commands that `register` adds. */
export async function createProgram(
  { out, err }: OutputWriters,
  register: Register,
  env: NodeJS.ProcessEnv = process.env,
): Promise<Command> {
  const program = new Command('lockstep')
    .version(version, '--version', 'print the version')
    .helpCommand('help [command]', 'show the options and examples of a command')
    .configureHelp({ subcommandTerm })
    .exitOverride()
    .configureOutput({ writeOut: (text) => out(adaptCommands(text)), writeErr: (text) => err(adaptCommands(text)) })
    .showHelpAfterError('Try --help.');
  program.helpInformation = () => formatMainHelp(program, isInContainer(env));
  if (isInContainer(env)) adaptToContainer(program);
  await register(program);
  acceptAnyCase(program);
  // For commands such as `kill`, the parser in shared/scenarios/command-parser.ts checks the arguments, so Commander
  // must accept extra ones.
  for (const command of program.commands) if (commandNames.includes(command.name())) command.allowExcessArguments();
  return program;
}

/**
 * In `command` and its subcommands, makes every option and argument with a list of choices accept any letter case, and
 * `_` in place of `-`.
 */
function acceptAnyCase(command: Command): void {
  for (const input of [...command.options, ...command.registeredArguments]) {
    const { argChoices, parseArg } = input;
    if (argChoices !== undefined && parseArg !== undefined)
      input.parseArg = <T>(text: string, previous: T): T => parseArg(matchName(text, argChoices) ?? text, previous);
  }
  for (const subcommand of command.commands) acceptAnyCase(subcommand);
}

/** Runs one command line and returns the exit code, or `undefined` if the command sets `process.exitCode` itself. */
export async function runLab(
  argv: readonly string[],
  { out, err }: OutputWriters,
  env: NodeJS.ProcessEnv = process.env,
  register: Register = (program) => registerCommands(program, argv),
): Promise<number | undefined> {
  const program = await createProgram({ out, err }, register, env);
  try {
    const npmError = detectConsumedOptions(argv, env);
    if (npmError !== undefined) throw new Failure(npmError, exitCodes.usage);
    const topic = argv[0]?.toLowerCase() === 'help' ? helpTopics.get(argv[1]?.toLowerCase() ?? '') : undefined;
    if (topic !== undefined) {
      out(adaptCommands(topic.format(program)));
      return exitCodes.success;
    }
    await program.parseAsync(restoreSeparator(program, joinValues(normaliseCommandName(program, argv))), {
      from: 'user',
    });
    return undefined;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.success : exitCodes.usage;
    const failure = isSystemError(error)
      ? new Failure(formatSystemError(error), exitCodes.failed, lackOf(error))
      : error;
    if (!(failure instanceof Failure)) {
      const { restoreSourcePositions } = await import('../common/stack-trace.ts');
      restoreSourcePositions(error);
      err(`this is a bug in Lockstep: ${error instanceof Error ? error.stack : String(error)}\n`);
      return exitCodes.failed;
    }
    const message = adaptCommands(failure.message) + adviseInContainer(failure, argv[0] ?? '', env);
    if (argv.includes('--json')) out(`${JSON.stringify({ ok: false, error: message })}\n`);
    else err(`${message}\n`);
    return failure.exitCode;
  }
}

/** Runs one command line as the whole work of this process, and sets the exit code. */
export async function runAsProcess(argv: readonly string[], register?: Register): Promise<void> {
  // The reader of the output may close the pipe early: `lockstep up | head` is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit();
    process.stderr.write(`the output cannot be written: ${reasonOf(error)}\n`);
    process.exit(exitCodes.failed);
  });
  const writers: OutputWriters = {
    out: (text) => void process.stdout.write(text),
    err: (text) => void process.stderr.write(text),
  };
  const code = await runLab(argv, writers, process.env, register);
  if (code !== undefined) process.exitCode = code;
}

/**
 * Matches command names in any letter case. `help X` for an unknown X becomes `X`, so that Commander reports the
 * unknown command.
 */
function normaliseCommandName(program: Command, argv: readonly string[]): readonly string[] {
  const findCommandName = (word: string): string | undefined =>
    program.commands.find((command) => command.name() === word.toLowerCase())?.name();
  const [first, second, ...rest] = argv;
  if (first === undefined) return argv;
  if (first.toLowerCase() !== 'help') return [findCommandName(first) ?? first, ...argv.slice(1)];
  if (second === undefined) return ['help'];
  const commandName = findCommandName(second);
  if (commandName === undefined) return argv.slice(1);
  // Commander's own `help` reads only one name.
  const subcommand = program.commands
    .find((command) => command.name() === commandName)
    ?.commands.find((command) => command.name() === rest[0]?.toLowerCase());
  return subcommand === undefined ? ['help', commandName, ...rest] : [commandName, subcommand.name(), '--help'];
}

/**
 * Joins a value that the shell split, such as `6 s`, and writes options in lower case. The arguments of `lie` are
 * joined later, by the command parser, which knows the node names and can tell a name from a unit.
 */
function joinValues(argv: readonly string[]): readonly string[] {
  const [commandName = '', ...typed] = argv;
  if (!commandNames.includes(commandName)) return argv;
  const rest = typed.map((word) => word.replace(/^--[^=]+/, (option) => option.toLowerCase()));
  const firstOption = rest.findIndex((word) => word.startsWith('--'));
  const from = commandName !== 'lie' ? 0 : firstOption < 0 ? rest.length : firstOption;
  return [commandName, ...rest.slice(0, from), ...tokenise(rest.slice(from))];
}

const formatSystemError = (error: NodeJS.ErrnoException): string =>
  `the system refused ${error.syscall}${error.path === undefined ? '' : ` of ${error.path}`}: ${reasonOf(error)}`;
