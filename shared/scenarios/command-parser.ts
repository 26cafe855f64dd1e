/**
 * The parser of commands for a cluster, such as `kill master --for 3s`. The command line, timelines and the HTTP API
 * use it for every fault and request.
 *
 * A duration may be given by `--for` or as the last argument, and `--message KIND` as `message=KIND`. Commands,
 * options, and the names of nodes, algorithms and messages match in any letter case.
 */

import { findNode } from '../core/text/names.ts';
import { parseDuration } from '../core/time.ts';
import type { ArgsAndOptions } from '../runtime/faults/tokeniser.ts';
import { parseSwitch } from '../runtime/node/switch-arguments.ts';
import {
  type CommandContext,
  extraArgumentError,
  type ParsedCommand,
  parseCommandWith,
  parseFaultArguments,
  type Result,
  requireNode,
} from './fault-commands.ts';

export type { ClusterCommand, CommandContext, FaultPlan } from './fault-commands.ts';
export { extraArgumentError, requireNode };

/**
 * `parts` is the text of one command, whole or split anywhere between words. An error states what was found and what is
 * allowed.
 */
export const parseClusterCommand = (parts: readonly string[], context: CommandContext): ParsedCommand =>
  parseCommandWith(parseArguments, parts, context);

function parseArguments(commandName: string, words: ArgsAndOptions, context: CommandContext): Result {
  if (commandName === 'switch') return parseSwitchCommand(words, context);
  if (commandName === 'elect' || commandName === 'enter' || commandName === 'commit')
    return parseRequest(commandName, words, context);
  return parseFaultArguments(commandName, words, context);
}

function parseRequest(
  commandName: 'elect' | 'enter' | 'commit',
  { args, options }: ArgsAndOptions,
  context: CommandContext,
): Result {
  const from = options.get('from');
  const [target, surplus] = from === undefined ? args : [from, ...args];
  if (surplus !== undefined)
    return extraArgumentError(commandName, surplus, commandName === 'elect' ? '[--from NODE]' : 'NODE');
  // `--within` limits how long the command line waits for the outcome, and changes nothing in the cluster.
  const within = options.get('within');
  if (within !== undefined && !((parseDuration(within) ?? -1) >= 0))
    return `--within needs a duration such as 10s, found ${within}`;
  if (commandName === 'elect' && target === undefined) return { verb: commandName };
  const node = requireNode(
    commandName,
    target,
    context,
    commandName === 'elect' || commandName === 'enter' ? 'member' : undefined,
  );
  return typeof node === 'string' ? node : { verb: commandName, node: node.name };
}

function parseSwitchCommand({ args, options }: ArgsAndOptions, context: CommandContext): Result {
  const [first = '='] = args;
  const node =
    first.includes('=') || findNode(context.nodes, first) === undefined
      ? undefined
      : requireNode('switch', first, context, 'member');
  if (typeof node === 'string') return node;
  const parsed = parseSwitch([
    ...args.slice(node === undefined ? 0 : 1),
    ...[...options].map((pair) => pair.join('=')),
  ]);
  if (!parsed.ok) return parsed.error;
  const { kind, ...choice } = parsed.command;
  return { verb: 'switch', choice, ...(node && { node: node.name }) };
}
