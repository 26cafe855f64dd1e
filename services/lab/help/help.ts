/**
 * The three lists of commands: `lockstep help` has those that most people need and fits on one screen, `help faults`
 * has the faults, and `help all` has every command. Commander prints the help of a single command.
 */
import { type Command, Help } from 'commander';
import generated from './summaries.json' with { type: 'json' };

export interface Summary {
  /** The name and the arguments, as in `kill <node>`. */
  readonly term: string;
  readonly description: string;
}

/**
 * What is needed of all commands without loading their modules. `npm run generate` writes summaries.json from the
 * Commander definitions, and a test fails if the file is out of date.
 */
export const summaries: Readonly<Record<string, Summary>> = generated.commands;

/** The long options of all commands. */
export const allOptions: readonly string[] = generated.options;

const width = 100;

export const faultHeadings = {
  process: 'Faults of a process',
  node: 'Faults inside a node',
  network: 'Faults of the network',
  random: 'Faults at random',
};

const mainCommands: Readonly<Record<string, readonly string[]>> = {
  'Getting started:': ['up', 'demo', 'status', 'exercise', 'doctor'],
  'Change the running cluster:': ['kill', 'restart', 'partition', 'heal', 'elect', 'enter', 'switch'],
  'Run scenarios:': ['scenarios', 'run', 'compare', 'export'],
  'Write your own algorithm:': ['new', 'check', 'grade', 'sockets'],
};

const examples = `Examples:
  npx lockstep up             start a cluster, like npm start
  npx lockstep kill leader    kill its leader, which starts an election
  npx lockstep new bully      write your own Bully, and have it checked`;

const containerExamples = `Examples:
  docker compose up    start the cluster; then, in a second terminal:
  npx lockstep kill leader
  npx lockstep exercise bully`;

/** They need Docker, a published port or the user's files. */
const hostCommands: ReadonlySet<string> = new Set(['up', 'new', 'check', 'grade', 'sockets']);

const usage = 'Usage: lockstep COMMAND [options]';

/** How the commands that end a process differ, and what undoes each fault. The docs show this text too. */
export const faultNotes = `Four ways to end a node:
  kill   ends the process at once, from outside. The node keeps its persisted state.
  crash  is like kill, but the process ends itself. Docker then starts a container again.
  stop   lets the node close its connections and exit. It keeps its persisted state.
  wipe   is like kill, and also erases the persisted state, as if the disk were replaced.

What undoes what:
  restart       undoes kill, crash, stop and wipe; it cannot bring erased state back
  resume        undoes pause
  heal          undoes all faults of the network
  thaw          undoes freeze
  steady        undoes strobe, wander and sine
  slow NODE 1   undoes slow
  lie NODE 0ms  undoes lie
  Clock synchronisation corrects step, leap, flip and scramble. To undo drift, set the old rate.`;

const faultArguments = `Arguments:
  <node>  a name, an id, or the word leader
  <link>  kmc/mit (both directions), kmc:mit (from kmc to mit), kmc (all its links) or all
  [for]   how long the fault lasts, such as 5s; most faults also take --for 5s

The raw clock is a node's simulated hardware clock, before any correction.`;

const terms = `Terms:
  node        one process of the cluster: a member, a device or the ledger
  member      a node that takes part in elections, clock synchronisation and mutual exclusion. The
              default members are kmc, mit, tapmi, sols and master; any of them can lead
  device      a node that only reads the time from the members: mobile and laptop
  ledger      the node that stores the value that critical sections write
  console     the process that monitors the nodes and serves the web UI
  verdict     the result of checking one invariant, such as mutual exclusion
  exercise    a textbook question that Lockstep answers with your numbers
  assignment  a program that you write; it is checked in stages
  lesson      a guided tour in the web UI
  scenario    a file that describes a run`;

interface Topic {
  readonly description: string;
  readonly format: (program: Command) => string;
}

/** The words that `help` takes besides the name of a command. */
export const helpTopics: ReadonlyMap<string, Topic> = new Map([
  [
    'faults',
    {
      description: 'list the faults, and what undoes each',
      format: (program) =>
        joinSections([...formatGroups(program.commands.filter(isFault)), faultArguments, faultNotes]),
    },
  ],
  [
    'all',
    {
      description: 'list every command, and explain the terms',
      format: (program) =>
        joinSections([`${usage}\n       lockstep --version`, ...formatGroups(program.commands), terms, formatMore()]),
    },
  ],
]);

export const isFault = (command: Command): boolean =>
  Object.values(faultHeadings).some((heading) => command.helpGroup() === `${heading}:`);

export function formatMainHelp(program: Command, isInContainer = false): string {
  const descriptionOf = (name: string): string =>
    program.commands.find((command) => command.name() === name)?.description() ?? '';
  const groups = Object.entries(mainCommands).flatMap(([heading, names]) => {
    const shown = names.filter((name) => !isInContainer || !hostCommands.has(name));
    return shown.length === 0
      ? []
      : formatList(
          heading,
          shown.map((name) => [name, descriptionOf(name)]),
          Math.max(...Object.values(mainCommands).flatMap((all) => all.map(({ length }) => length))),
        );
  });
  return joinSections([isInContainer ? containerExamples : examples, usage, ...groups, formatMore()]);
}

const formatMore = (): string =>
  formatList('More help:', [
    ['help COMMAND', 'show the options and examples of a command'],
    ...[...helpTopics].map(([name, { description }]): Row => [`help ${name}`, description]),
  ]);

/** Every command has options, so a list omits "[options]". */
export const subcommandTerm = (command: Command): string =>
  new Help().subcommandTerm(command).replace(' [options]', '');

function formatGroups(commands: readonly Command[]): readonly string[] {
  return [...Map.groupBy(commands, (command) => command.helpGroup())].map(([heading, group]) =>
    formatList(
      heading,
      group.map((command) => [subcommandTerm(command), command.description()]),
    ),
  );
}

type Row = readonly [term: string, description: string];

function formatList(
  heading: string,
  rows: readonly Row[],
  termWidth: number = Math.max(...rows.map(([term]) => term.length)),
): string {
  const help = Object.assign(new Help(), { helpWidth: width });
  return [heading, ...rows.map(([term, description]) => help.formatItem(term, termWidth, description, help))].join(
    '\n',
  );
}

const joinSections = (sections: readonly string[]): string => `${sections.join('\n\n')}\n`;
