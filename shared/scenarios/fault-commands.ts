/**
 * The syntax that all commands for a cluster share, and the arguments of the faults. command-parser.ts adds the
 * requests, which need the list of algorithms. The command line injects a fault without loading that list.
 */

import { didYouMean, findNode, listChoices, matchName, type NamedNode } from '../core/text/names.ts';
import { type Duration, parseDuration } from '../core/time.ts';
import {
  durationError,
  isFaultDuration,
  type NameResolver,
  parseFailure,
  parseLinkFaultArguments,
} from '../runtime/faults/link-fault-text.ts';
import { type NemesisKind, nemesisKinds } from '../runtime/faults/nemesis.ts';
import { isNodeCommandName, parseNodeFaultArguments } from '../runtime/faults/node-fault-text.ts';
import { type Profile, profiles } from '../runtime/faults/profiles.ts';
import { type ArgsAndOptions, splitOptions, tokenise } from '../runtime/faults/tokeniser.ts';
import { isLinkCommandName, type LinkCommandName, type NodeCommandName } from '../runtime/faults/types.ts';
import { commandNames, optionsOf } from './command-names.ts';
import type { Action } from './scenario.ts';

export interface CommandContext {
  readonly nodes: readonly NamedNode[];
  /** The default seed for the clock fault `wander`, used if the command has no `seed=`. */
  readonly seed: number;
  /** The kinds of message. If this is omitted, any kind is accepted. */
  readonly messages?: readonly string[];
  readonly program?: NameResolver['program'];
  /** What an error suggests in place of an unknown command. Default: all commands. */
  readonly advice?: string;
}

/** A command that stands for a series of faults, drawn from a seed. */
export type FaultPlan = { readonly seed: number; readonly lasts?: Duration } & (
  | { readonly verb: 'nemesis'; readonly kinds?: readonly NemesisKind[] }
  | { readonly verb: 'profile'; readonly profile: Profile; readonly node: string }
);

/** Nodes are given by their configured names, even if the text used an id or another letter case. */
export type ClusterCommand = Action | FaultPlan;

export type ParsedCommand =
  { readonly ok: true; readonly command: ClusterCommand } | { readonly ok: false; readonly error: string };

/** A command, or an error message. */
export type Result = ClusterCommand | string;

export type ArgumentParser = (commandName: string, words: ArgsAndOptions, context: CommandContext) => Result;

export const nameResolverOf = ({ nodes, messages, program }: Omit<CommandContext, 'seed'>): NameResolver => ({
  node: (text) => findNode(nodes, text)?.name,
  nodes: nodes.map(({ name }) => name),
  ...(messages && { messages }),
  ...(program && { program }),
});

/** Splits a command into its name, arguments and options, and applies `--for` to the result of `parseArguments`. */
export function parseCommandWith(
  parseArguments: ArgumentParser,
  parts: readonly string[],
  context: CommandContext,
): ParsedCommand {
  const [typed = '', ...words] = tokenise(parts, (word) => findNode(context.nodes, word) !== undefined);
  const commandName = matchName(typed, commandNames);
  if (commandName === undefined) {
    const found =
      typed === '' ? 'the command is missing' : `there is no command ${typed}${didYouMean(typed, commandNames)}`;
    return parseFailure(`${found}: ${context.advice ?? `use one of ${commandNames.join(', ')}`}`);
  }
  const split = splitOptions(commandName, words, optionsOf(commandName));
  const command =
    typeof split === 'string'
      ? split
      : withDuration(parseArguments(commandName, split, context), commandName, split.options.get('for'));
  return typeof command === 'string' ? parseFailure(command) : { ok: true, command };
}

/** Parses a fault, `scramble`, `nemesis` or `profile`. */
export const parseFaultCommand = (parts: readonly string[], context: CommandContext): ParsedCommand =>
  parseCommandWith(parseFaultArguments, parts, context);

export function parseFaultArguments(commandName: string, words: ArgsAndOptions, context: CommandContext): Result {
  if (isLinkCommandName(commandName)) return parseLinkFault(commandName, words, context);
  if (isNodeCommandName(commandName)) return parseNodeFault(commandName, words.args, context);
  if (commandName === 'drop') return parseDrop(words, context);
  if (commandName === 'scramble')
    return words.args.length === 0
      ? { verb: commandName }
      : `scramble takes no arguments, found ${words.args.join(' ')}`;
  if (commandName === 'nemesis') return parseNemesis(words);
  if (commandName === 'profile') return parseProfile(words, context);
  return `${commandName} is not a fault`;
}

function withDuration(command: Result, commandName: string, text: string | undefined): Result {
  if (typeof command === 'string' || text === undefined) return command;
  if ('lasts' in command) return `${commandName} has two durations, its last argument and --for ${text}: give one`;
  const lasts = parseDuration(text);
  return isFaultDuration(lasts) ? ({ ...command, lasts } as ClusterCommand) : durationError(commandName, text);
}

export function requireNode(
  commandName: string,
  text: string | undefined,
  { nodes }: CommandContext,
  role?: 'member',
): NamedNode | string {
  const allowed = nodes.filter((node) => role === undefined || (node.role ?? role) === role);
  const choices = `use one of ${allowed.map(({ name }) => name).join(', ')}`;
  if (text === undefined) return `${commandName} needs a node: ${choices}`;
  const node = findNode(nodes, text);
  if (node === undefined) return `there is no node ${text}: ${choices}`;
  return allowed.includes(node) ? node : `${node.name} is a ${node.role}: ${commandName} is for members; ${choices}`;
}

export const extraArgumentError = (commandName: string, found: string, usage: string): string =>
  `${commandName} has an unexpected argument "${found}": write ${commandName} ${usage}`;

function parseLinkFault(
  commandName: LinkCommandName,
  { args: [link, ...values], options }: ArgsAndOptions,
  context: CommandContext,
): Result {
  const ends = link === undefined ? [] : [options.has('one-way') ? link.replace('/', ':') : link];
  const filters = ['message', 'nth'].flatMap((name) => (options.has(name) ? [`${name}=${options.get(name)}`] : []));
  const parsed = parseLinkFaultArguments(commandName, [...ends, ...values, ...filters], nameResolverOf(context));
  return parsed.ok ? parsed.fault : parsed.error;
}

function parseDrop(
  { args: [message, link = 'all', surplus], options }: ArgsAndOptions,
  context: CommandContext,
): Result {
  if (message === undefined) return 'drop needs a kind of message and optionally a link, such as bully.ok kmc:mit';
  if (surplus !== undefined) return extraArgumentError('drop', surplus, 'MESSAGE [LINK] [--nth N] [--for TIME]');
  return parseLinkFault(
    'lose',
    { args: [link, '1'], options: new Map([['message', message], ['nth', '1'], ...options]) },
    context,
  );
}

function parseNodeFault(
  commandName: NodeCommandName,
  [target, ...values]: readonly string[],
  context: CommandContext,
): Result {
  const node = requireNode(commandName, target, context);
  if (typeof node === 'string') return node;
  const parsed = parseNodeFaultArguments(commandName, values, {
    node: node.name,
    known: nameResolverOf(context).node,
    seed: context.seed,
  });
  return parsed.ok ? parsed.fault : parsed.error;
}

function parseSeed(commandName: string, text = '1'): number | string {
  return /^\d{1,10}$/.test(text) && Number(text) < 2 ** 32
    ? Number(text)
    : `${commandName} needs a seed from 0 to ${2 ** 32 - 1}, found ${text}`;
}

function parseNemesis({ args: [first, time, surplus], options }: ArgsAndOptions): Result {
  const extra = options.has('seed') ? first : surplus;
  if (extra !== undefined) return extraArgumentError('nemesis', extra, '[--seed N] [--for TIME] [--kinds NAMES]');
  const seed = parseSeed('nemesis', first ?? options.get('seed'));
  if (typeof seed === 'string') return seed;
  const typed = options.get('kinds')?.split(',');
  const unknown = typed?.find((kind) => matchName(kind, nemesisKinds) === undefined);
  if (unknown !== undefined) return `there is no kind of fault "${unknown}": use ${nemesisKinds.join(', ')}`;
  const kinds = typed && [...new Set(typed.flatMap((kind) => matchName(kind, nemesisKinds) ?? []))];
  return withDuration({ verb: 'nemesis', seed, ...(kinds && { kinds }) }, 'nemesis', time);
}

function parseProfile({ args: [typed, target, surplus], options }: ArgsAndOptions, context: CommandContext): Result {
  const profile = matchName(typed ?? '', profiles);
  if (profile === undefined) return `profile needs ${listChoices(profiles)} and a node, found ${typed ?? 'nothing'}`;
  if (surplus !== undefined) return extraArgumentError('profile', surplus, 'PROFILE NODE [--seed N] [--for TIME]');
  const node = requireNode('profile', target, context);
  const seed = parseSeed('profile', options.get('seed'));
  if (typeof node === 'string') return node;
  return typeof seed === 'string' ? seed : { verb: 'profile', profile, node: node.name, seed };
}
