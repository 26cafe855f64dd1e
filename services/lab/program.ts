/**
 * The command line of the lab: its verbs, and how it answers when something goes wrong.
 *
 * A user who gets a command wrong is told what is allowed, with exit code 2; what cannot be done is said in one line, and so is
 * what the operating system refuses; a stack trace is printed only for what is a fault of the program itself.
 */
import { Command, CommanderError, Help } from 'commander';
import { joinWords } from '../../shared/faults/words.ts';
import { commandNames } from '../../shared/scenario/command-parser.ts';
import { version } from '../common/package.ts';
import { registerVerbs } from './commands/index.ts';
import { exitCodes, Failure, isOfTheSystem, reasonOf } from './failure.ts';
import { eatenByNpm, isRunByNpm } from './npm.ts';
import { acceptAnyCase } from './options.ts';

const examples = `
Examples:
  npx lockstep up                the cluster as local processes, as npm start
  npx lockstep status            the cluster as the control room sees it
  npx lockstep kill master       what happens next is the lesson
`;

/** Where the words of the command line itself go; what a verb finds out goes to the process's own output. */
export interface Outlets {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
}

/** Carries one command line out, and answers with the exit code; `undefined` where the verb itself has set it. */
export async function runLab(argv: readonly string[], { out, err }: Outlets, env: NodeJS.ProcessEnv = process.env): Promise<number | undefined> {
  const program = new Command('lockstep')
    .description('Lockstep: clocks in step, locks that hold')
    .usage('VERB [options]')
    .version(version, '--version', 'print the version')
    .helpCommand('help [verb]', 'show what a verb does')
    .addHelpText('before', examples)
    // Every verb has options: to say so of each would only push the descriptions aside. Aliases are old names, and are left out too.
    .configureHelp({ subcommandTerm: (command) => new Help().subcommandTerm(command).replace(/\|\S+| \[options\]/g, '') })
    .exitOverride()
    .configureOutput({ writeOut: out, writeErr: err })
    .showHelpAfterError('Try --help.');
  await registerVerbs(program, isRunByNpm(env) ? undefined : argv[0]);
  acceptAnyCase(program);
  // The shared parser decides which arguments a cluster command takes.
  for (const command of program.commands) if (commandNames.includes(command.name())) command.allowExcessArguments();
  try {
    const eaten = eatenByNpm(program, argv, env);
    if (eaten !== undefined) throw new Failure(eaten, exitCodes.usage);
    await program.parseAsync(joinValues(asked(program, argv)), { from: 'user' });
    return undefined;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.held : exitCodes.usage;
    const failure = isOfTheSystem(error) ? new Failure(refusal(error)) : error;
    if (!(failure instanceof Failure)) {
      err(`this is a bug of Lockstep: ${error instanceof Error ? error.stack : String(error)}\n`);
      return exitCodes.failed;
    }
    if (argv.includes('--json')) out(`${JSON.stringify({ ok: false, error: failure.message })}\n`);
    else err(`${failure.message}\n`);
    return failure.exitCode;
  }
}

/**
 * Verbs are meant whatever their case. Help for one that there is not would be help for none: as the verb itself, it is told that it
 * is unknown.
 */
function asked(program: Command, argv: readonly string[]): readonly string[] {
  const verbOf = (word: string): string | undefined =>
    program.commands.find((command) => [command.name(), ...command.aliases()].includes(word.toLowerCase()))?.name();
  const [first, second, ...rest] = argv;
  if (first === undefined) return argv;
  if (first !== 'help' || second === undefined) return [verbOf(first) ?? first, ...argv.slice(1)];
  const verb = verbOf(second);
  return verb === undefined ? argv.slice(1) : [first, verb, ...rest];
}

/** Joins a value that the shell split, such as `6 s`, and writes options in lower case. The parser itself joins the arguments of `lie`, because that needs the names of the nodes. */
function joinValues(argv: readonly string[]): readonly string[] {
  const [verb = '', ...typed] = argv;
  if (!commandNames.includes(verb)) return argv;
  const rest = typed.map((word) => word.replace(/^--[^=]+/, (option) => option.toLowerCase()));
  const firstOption = rest.findIndex((word) => word.startsWith('--'));
  const from = verb !== 'lie' ? 0 : firstOption < 0 ? rest.length : firstOption;
  return [verb, ...rest.slice(0, from), ...joinWords(rest.slice(from))];
}

const refusal = (error: NodeJS.ErrnoException): string =>
  `the system refused ${error.syscall}${error.path === undefined ? '' : ` of ${error.path}`}: ${reasonOf(error)}`;
