/**
 * Commands for link faults on a running cluster: `lockstep partition`, `delay`, `lose` and others. `heal` undoes them.
 */

import type { Command } from 'commander';
import { programPartsOf } from '../../../../shared/core/program.ts';
import { explainLinkFault } from '../../../../shared/runtime/faults/descriptions.ts';
import { formatLinkFaultArguments } from '../../../../shared/runtime/faults/link-fault-text.ts';
import type { LinkCommandName, LinkFault } from '../../../../shared/runtime/faults/types.ts';
import { optionsOf } from '../../../../shared/scenarios/command-names.ts';
import { parseFaultCommand } from '../../../../shared/scenarios/fault-commands.ts';
import { usageFailure } from '../../../common/cli/failure.ts';
import { type ConsoleEndpoint, fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { type CommandOutput, executeCommand, replaceLeader, runOnCluster } from '../live.ts';

interface CommandHelp {
  readonly description: string;
  readonly args: string;
  readonly examples: readonly string[];
}

const linkFaultCommands: Readonly<Record<LinkCommandName, CommandHelp>> = {
  partition: {
    description: 'split the network into sides that cannot reach each other, such as kmc/mit',
    args: '<sides>',
    examples: [
      'partition "kmc,mit/tapmi,sols,master"',
      'partition "kmc,mit/master" --for 30s',
      'partition kmc/mit --one-way',
    ],
  },
  delay: {
    description: "set a link's one-way delay",
    args: '<link> <distribution>',
    examples: [
      'delay kmc/mit constant:50ms',
      'delay master:mobile pareto:5ms:2.5',
      'delay all normal:20ms:5ms --for 1min',
      'delay kmc:mit constant:2s --message bully.ok --nth 1',
    ],
  },
  lose: {
    description: "lose a share (0 to 1) of a link's messages",
    args: '<link> <share>',
    examples: ['lose kmc/mit 0.2', 'lose all 0.05 --for 30s'],
  },
  burst: {
    description:
      "lose a link's messages in bursts; at each message, a burst begins with probability <begins>, or ends with probability <ends>",
    args: '<link> <begins> <ends>',
    examples: ['burst kmc/mit 0.02 0.3', 'burst all 0.01 0.2 --for 30s'],
  },
  duplicate: {
    description: "deliver a share of a link's messages twice",
    args: '<link> <share>',
    examples: ['duplicate kmc:mit 0.1'],
  },
  reorder: {
    description: "deliver a share of a link's messages out of order",
    args: '<link> <share>',
    examples: ['reorder kmc/mit 0.2'],
  },
  corrupt: {
    description: "corrupt a share of a link's messages; the receiver rejects them",
    args: '<link> <share>',
    examples: ['corrupt kmc:mit 0.05'],
  },
  hold: {
    description: "hold a link's messages for this long, then deliver them together",
    args: '<link> <time>',
    examples: ['hold kmc/mit 2s', 'hold master 500ms'],
  },
  break: {
    description: 'lose the messages in flight on a link, as when its connection breaks',
    args: '<link>',
    examples: ['break kmc/mit', 'break all'],
  },
  heal: { description: 'undo all faults of the network', args: '', examples: ['heal'] },
};

interface Flags extends LiveFlags {
  readonly for?: string;
  readonly oneWay?: boolean;
  readonly message?: string;
  readonly nth?: string;
}

const linkForms = `
A link is one of:
  kmc/mit   both directions between two nodes
  kmc:mit   one direction, from kmc to mit
  kmc       every link of that node; the word leader can stand for a node
  all       every link`;

const forOption = ['--for <time>', 'how long, up to ten minutes, such as 30s (default: 10min)'] as const;

export function registerLinkFaults(program: Command): void {
  for (const [commandName, { description, args, examples }] of Object.entries(linkFaultCommands) as [
    LinkCommandName,
    CommandHelp,
  ][]) {
    const command = addCommand(program, commandName, args, description, examples);
    if (optionsOf(commandName).includes('for')) command.option(...forOption);
    if (commandName === 'partition')
      command.option('--one-way', 'block only messages from the first side to the second');
    if (optionsOf(commandName).includes('message'))
      command
        .option('--message <kind>', 'only messages of this kind, such as bully.ok')
        .option('--nth <n>', 'only the nth such message from now');
    addLiveOptions(command).action(async (...actionArgs: unknown[]) => {
      const flags = actionArgs.at(-2) as Flags;
      if (flags.nth !== undefined && flags.message === undefined)
        throw usageFailure('--nth needs the kind of message to count, as in --message bully.ok');
      await runOnCluster(flags, ({ console }) => injectLinkFault(console, [commandName], command.args, flags));
    });
  }
  const drop = addCommand(
    program,
    'drop',
    '<message> [link]',
    'drop the next message of a given kind, on one link or on every link',
    ['drop bully.ok kmc:mit', 'drop ricart-agrawala.reply mit:kmc --nth 2', 'drop berkeley.adjust'],
  );
  addLiveOptions(
    drop.option('--nth <n>', 'drop the nth such message instead of the next', '1').option(...forOption),
  ).action(() => {
    const flags = drop.opts<Flags>();
    return runOnCluster(flags, ({ console }) =>
      injectLinkFault(console, ['drop', ...drop.args.slice(0, 1)], drop.args.slice(1), flags),
    );
  });
}

const addCommand = (
  program: Command,
  commandName: string,
  args: string,
  description: string,
  examples: readonly string[],
): Command =>
  program
    .command(`${commandName} ${args}`.trim())
    .description(description)
    .addHelpText('before', `\nExamples:\n${examples.map((e) => `  npx lockstep ${e}`).join('\n')}\n`)
    .addHelpText('after', args.includes('link') ? linkForms : '');

const formatOptions = ({ for: time, oneWay, message, nth }: Flags): readonly string[] => [
  ...Object.entries({ for: time, message, nth }).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, value],
  ),
  ...(oneWay === true ? ['--one-way'] : []),
];

/**
 * `start` has the words before the link. They name no node, although a program's type of message may be called
 * `leader`.
 */
async function injectLinkFault(
  console: ConsoleEndpoint,
  start: readonly string[],
  values: readonly string[],
  flags: Flags,
): Promise<CommandOutput> {
  const { nodes, setup } = await fetchState(console);
  const words = [...start, ...values.map((value) => replaceLeader({ nodes }, value)), ...formatOptions(flags)];
  // The kinds of message come with all schemas and algorithms, which take longer to load than the command takes to run.
  const namesMessage = words.some((word) => /^drop$|message/i.test(word));
  const messages = namesMessage ? (await import('../../../../shared/runtime/wire/wire.ts')).messageKinds : [];
  const parsed = parseFaultCommand(words, { nodes, seed: 0, messages, program: programPartsOf(setup)[0] });
  if (!parsed.ok) throw usageFailure(parsed.error);
  const fault = parsed.command as LinkFault<string>;
  const args = formatLinkFaultArguments(fault);
  await executeCommand(console, fault.verb, args);
  return { fields: { verb: fault.verb, args }, text: explainLinkFault(fault).toString() };
}
