/**
 * The parser of commands for a cluster, such as `kill master --for 3s`. The command line, timelines and the HTTP API use it for
 * every fault and request.
 *
 * A duration may be given by `--for` or as the last argument, and `--message KIND` as `message=KIND`. Commands, options, and the names of nodes,
 * algorithms and messages match in any letter case.
 */
import { durationError, isFaultDuration, type NameResolver, parseFailure, parseLinkFaultArguments } from '../faults/link-fault-text.ts';
import { type NemesisKind, nemesisKinds } from '../faults/nemesis.ts';
import { isNodeCommandName, type NodeCommandName, nodeCommandNames, parseNodeFaultArguments } from '../faults/node-fault-text.ts';
import { type Profile, profiles } from '../faults/profiles.ts';
import { type ArgsAndOptions, splitOptions, tokenise } from '../faults/tokeniser.ts';
import { isLinkCommandName, type LinkCommandName, linkCommandNames } from '../faults/types.ts';
import { didYouMean, listChoices, matchName } from '../names.ts';
import { parseSwitch, switchable } from '../node/switch-arguments.ts';
import { type Duration, parseDuration } from '../time.ts';
import type { Action } from './scenario.ts';

export interface NamedNode {
  readonly id: number;
  readonly name: string;
  readonly role?: string;
}

export interface CommandContext {
  readonly nodes: readonly NamedNode[];
  /** The default seed for the clock fault `wander`, used if the command has no `seed=`. */
  readonly seed: number;
  /** The kinds of message. If this is omitted, any kind is accepted. */
  readonly messages?: readonly string[];
  readonly program?: NameResolver['program'];
}

/** A command that stands for a series of faults, drawn from a seed. */
export type FaultPlan = { readonly seed: number; readonly lasts?: Duration } & (
  | { readonly verb: 'nemesis'; readonly kinds?: readonly NemesisKind[] }
  | { readonly verb: 'profile'; readonly profile: Profile; readonly node: string }
);

/** Nodes are given by their configured names, even if the text used an id or another letter case. */
export type ClusterCommand = Action | FaultPlan;

export type ParsedCommand = { readonly ok: true; readonly command: ClusterCommand } | { readonly ok: false; readonly error: string };

export const commandNames: readonly string[] = [
  ...nodeCommandNames,
  ...linkCommandNames,
  'drop',
  'elect',
  'enter',
  'commit',
  'switch',
  'scramble',
  'nemesis',
  'profile',
];

const optionsByCommand: readonly (readonly [commands: string, options: readonly string[]])[] = [
  ['kill wipe pause slow strobe wander sine freeze lie', ['for']],
  ['partition', ['for', 'one-way']],
  ['delay lose burst duplicate reorder corrupt', ['for', 'message', 'nth']],
  ['hold', ['message', 'nth']],
  ['drop', ['for', 'nth']],
  ['elect', ['from']],
  ['enter', ['within']],
  ['switch', Object.keys(switchable)],
  ['nemesis', ['seed', 'for', 'kinds']],
  ['profile', ['seed', 'for']],
];

/** The options of a command, without their dashes. */
export const optionsOf = (commandName: string): readonly string[] =>
  optionsByCommand.find(([commands]) => commands.split(' ').includes(commandName))?.[1] ?? [];

/** The node with this name, in any letter case, or with this id. */
export function findNode<N extends NamedNode>(nodes: readonly N[], text: string): N | undefined {
  const name = matchName(
    text,
    nodes.map((node) => node.name),
  );
  return nodes.find((node) => (name === undefined ? `${node.id}` === text : node.name === name));
}

export const nameResolverOf = ({ nodes, messages, program }: Omit<CommandContext, 'seed'>): NameResolver => ({
  node: (text) => findNode(nodes, text)?.name,
  nodes: nodes.map(({ name }) => name),
  ...(messages && { messages }),
  ...(program && { program }),
});

/** `parts` is the text of one command, whole or split anywhere between words. An error states what was found and what is allowed. */
export function parseClusterCommand(parts: readonly string[], context: CommandContext): ParsedCommand {
  const [typed = '', ...words] = tokenise(parts, (word) => findNode(context.nodes, word) !== undefined);
  const commandName = matchName(typed, commandNames);
  if (commandName === undefined) {
    const found = typed === '' ? 'the command is missing' : `there is no command ${typed}${didYouMean(typed, commandNames)}`;
    return parseFailure(`${found}: use one of ${commandNames.join(', ')}`);
  }
  const split = splitOptions(commandName, words, optionsOf(commandName));
  const command =
    typeof split === 'string' ? split : withDuration(parseArguments(commandName, split, context), commandName, split.options.get('for'));
  return typeof command === 'string' ? parseFailure(command) : { ok: true, command };
}

type Result = ClusterCommand | string;

function parseArguments(commandName: string, words: ArgsAndOptions, context: CommandContext): Result {
  if (isLinkCommandName(commandName)) return parseLinkFault(commandName, words, context);
  if (isNodeCommandName(commandName)) return parseNodeFault(commandName, words.args, context);
  if (commandName === 'drop') return parseDrop(words, context);
  if (commandName === 'switch') return parseSwitchCommand(words, context);
  if (commandName === 'scramble')
    return words.args.length === 0 ? { verb: commandName } : `scramble takes no arguments, found ${words.args.join(' ')}`;
  if (commandName === 'nemesis') return parseNemesis(words);
  if (commandName === 'profile') return parseProfile(words, context);
  return parseRequest(commandName as 'elect' | 'enter' | 'commit', words, context);
}

function withDuration(command: Result, commandName: string, text: string | undefined): Result {
  if (typeof command === 'string' || text === undefined) return command;
  if ('lasts' in command) return `${commandName} has two durations, its last argument and --for ${text}: give one`;
  const lasts = parseDuration(text);
  return isFaultDuration(lasts) ? ({ ...command, lasts } as ClusterCommand) : durationError(commandName, text);
}

function requireNode(commandName: string, text: string | undefined, { nodes }: CommandContext, role?: 'member'): NamedNode | string {
  const allowed = nodes.filter((node) => role === undefined || (node.role ?? role) === role);
  const choices = `use one of ${allowed.map(({ name }) => name).join(', ')}`;
  if (text === undefined) return `${commandName} needs a node: ${choices}`;
  const node = findNode(nodes, text);
  if (node === undefined) return `there is no node ${text}: ${choices}`;
  return allowed.includes(node) ? node : `${node.name} is a ${node.role}: ${commandName} is for members; ${choices}`;
}

const extraArgumentError = (commandName: string, found: string, usage: string): string =>
  `${commandName} has an unexpected argument "${found}": write ${commandName} ${usage}`;

function parseLinkFault(commandName: LinkCommandName, { args: [link, ...values], options }: ArgsAndOptions, context: CommandContext): Result {
  const ends = link === undefined ? [] : [options.has('one-way') ? link.replace('/', ':') : link];
  const filters = ['message', 'nth'].flatMap((name) => (options.has(name) ? [`${name}=${options.get(name)}`] : []));
  const parsed = parseLinkFaultArguments(commandName, [...ends, ...values, ...filters], nameResolverOf(context));
  return parsed.ok ? parsed.fault : parsed.error;
}

function parseDrop({ args: [message, link = 'all', surplus], options }: ArgsAndOptions, context: CommandContext): Result {
  if (message === undefined) return 'drop needs a kind of message and optionally a link, such as bully.ok kmc:mit';
  if (surplus !== undefined) return extraArgumentError('drop', surplus, 'MESSAGE [LINK] [--nth N] [--for TIME]');
  return parseLinkFault('lose', { args: [link, '1'], options: new Map([['message', message], ['nth', '1'], ...options]) }, context);
}

function parseNodeFault(commandName: NodeCommandName, [target, ...values]: readonly string[], context: CommandContext): Result {
  const node = requireNode(commandName, target, context);
  if (typeof node === 'string') return node;
  const parsed = parseNodeFaultArguments(commandName, values, { node: node.name, known: nameResolverOf(context).node, seed: context.seed });
  return parsed.ok ? parsed.fault : parsed.error;
}

function parseRequest(commandName: 'elect' | 'enter' | 'commit', { args, options }: ArgsAndOptions, context: CommandContext): Result {
  const from = options.get('from');
  const [target, surplus] = from === undefined ? args : [from, ...args];
  if (surplus !== undefined) return extraArgumentError(commandName, surplus, commandName === 'elect' ? '[--from NODE]' : 'NODE');
  // `--within` limits how long the command line waits for the outcome, and changes nothing in the cluster.
  const within = options.get('within');
  if (within !== undefined && !((parseDuration(within) ?? -1) >= 0)) return `--within needs a duration such as 10s, found ${within}`;
  if (commandName === 'elect' && target === undefined) return { verb: commandName };
  const node = requireNode(commandName, target, context, commandName === 'elect' || commandName === 'enter' ? 'member' : undefined);
  return typeof node === 'string' ? node : { verb: commandName, node: node.name };
}

function parseSwitchCommand({ args, options }: ArgsAndOptions, context: CommandContext): Result {
  const [first = '='] = args;
  const node = first.includes('=') || findNode(context.nodes, first) === undefined ? undefined : requireNode('switch', first, context, 'member');
  if (typeof node === 'string') return node;
  const parsed = parseSwitch([...args.slice(node === undefined ? 0 : 1), ...[...options].map((pair) => pair.join('='))]);
  if (!parsed.ok) return parsed.error;
  const { kind, ...choice } = parsed.command;
  return { verb: 'switch', choice, ...(node && { node: node.name }) };
}

function parseSeed(commandName: string, text = '1'): number | string {
  return /^\d{1,10}$/.test(text) && Number(text) < 2 ** 32 ? Number(text) : `${commandName} needs a seed from 0 to ${2 ** 32 - 1}, found ${text}`;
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
