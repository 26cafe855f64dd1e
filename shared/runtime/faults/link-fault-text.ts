/**
 * Parses and formats link faults. Users type this syntax, and nodes receive faults in it too. A fault consists of a
 * command, the ends of the links, values and a duration.
 *
 * Between nodes, `/` means both directions and `>` means one (`:` does too, and needs no quoting in a shell). `all`
 * means every node, and a single node means all of its links: `partition kmc,mit/sols 30s`,
 * `delay kmc:mit uniform:5ms:9ms`, `lose kmc 0.2`, `heal`. A message filter may appear among the arguments:
 * `message=bully.ok nth=2` selects the second such message on each directed link from now on.
 */

import { fullNameOf, parseProgramName } from '../../core/message-names.ts';
import type { ProgramPart } from '../../core/program.ts';
import { didYouMean, matchName } from '../../core/text/names.ts';
import { type Duration, explainDuration, parseDuration } from '../../core/time.ts';
import { delayExamples, formatDelay, parseDelay } from './delay.ts';
import type { FrameFilter } from './link-rules.ts';
import {
  type LinkCommandName,
  type LinkEnds,
  type LinkFault,
  maxFaultDuration,
  type Partition,
  type ShapingFault,
} from './types.ts';

export type ParsedFault<D> = { readonly ok: true; readonly fault: D } | { readonly ok: false; readonly error: string };

/** Resolves the names in a command. */
export interface NameResolver {
  /** Returns the node's name as the fault stores it, given a name or an id. */
  readonly node: (text: string) => string | undefined;
  /** The names of all nodes, for error messages. */
  readonly nodes?: readonly string[];
  /** The kinds of message. If this is omitted, any kind is accepted. */
  readonly messages?: readonly string[];
  /**
   * Which algorithm a user's program provides: the clock, the election or the lock. A name without a dot is then one of
   * the program's message types.
   */
  readonly program?: ProgramPart | undefined;
}

const usage: Readonly<Record<LinkCommandName, string>> = {
  partition:
    'partition needs sides, such as kmc,mit/tapmi,sols, or kmc,mit:tapmi to cut only the messages from the first side to the second',
  delay: `delay needs a link and a distribution, such as kmc:mit constant:50ms, or kmc/mit and one of ${delayExamples}`,
  lose: 'lose needs a link and a probability, such as kmc/mit 0.2',
  burst:
    'burst needs a link and two probabilities (a message starts a loss burst; a message ends it), such as kmc/mit 0.02 0.3',
  duplicate: 'duplicate needs a link and a probability, such as kmc:mit 0.1',
  reorder: 'reorder needs a link and a probability, such as kmc/mit 0.2',
  corrupt: 'corrupt needs a link and a probability, such as kmc/mit 0.1',
  hold: 'hold needs a link and a duration, such as kmc/mit 2s',
  break: 'break needs a link, such as kmc/mit',
  heal: 'heal takes no arguments: it reverts all link faults',
};
/** The number of arguments before the optional duration. */
const argumentCounts: Readonly<Record<LinkCommandName, number>> = {
  partition: 1,
  delay: 2,
  lose: 2,
  burst: 3,
  duplicate: 2,
  reorder: 2,
  corrupt: 2,
  hold: 1,
  break: 1,
  heal: 0,
};
const commandsWithoutDuration: readonly LinkCommandName[] = ['break', 'heal'];
const commandsWithoutFilter: readonly LinkCommandName[] = ['partition', ...commandsWithoutDuration];

export function parseLinkFaultArguments(
  commandName: LinkCommandName,
  rawArgs: readonly string[],
  names: NameResolver,
): ParsedFault<LinkFault<string>> {
  const filter = parseFilter(rawArgs, names);
  if (typeof filter === 'string') return parseFailure(filter);
  if (filter.message !== undefined && commandsWithoutFilter.includes(commandName))
    return parseFailure(`${commandName} affects every message and cannot be limited to ${filter.message}`);
  const args = rawArgs.filter((arg) => !isFilterArgument(arg));
  const [linkText = ''] = args;
  const time = args[argumentCounts[commandName]];
  const usageError = parseFailure(
    `${usage[commandName]}; found ${args.length === 0 ? 'nothing' : `"${args.join(' ')}"`}`,
  );
  if (
    args.length < argumentCounts[commandName] ||
    args.length > argumentCounts[commandName] + (commandsWithoutDuration.includes(commandName) ? 0 : 1)
  )
    return usageError;
  if (commandName === 'heal') return { ok: true, fault: { verb: commandName } };

  const lasts = time === undefined ? undefined : parseDuration(time);
  if (time !== undefined && !isFaultDuration(lasts)) return parseFailure(durationError(commandName, time));
  const duration = lasts === undefined ? {} : { lasts };

  const oneWay = /[>:]/.test(linkText);
  const texts = linkText.split(/[/>:]/);
  const isAll = (side: string): boolean =>
    side === 'all' || (side.toLowerCase() === 'all' && names.node(side) === undefined);
  const named = texts.flatMap((side) => (isAll(side) ? [] : side.split(',')));
  const unknown = named.find((name) => names.node(name) === undefined);
  if (unknown === '') return usageError;
  if (unknown !== undefined) {
    const advice = names.nodes ? `: use one of ${names.nodes.join(', ')}` : '';
    return parseFailure(`there is no node ${unknown}${advice}`);
  }
  const found = named.map(names.node);
  const duplicate = found.find((name, i) => found.indexOf(name) !== i);
  if (duplicate !== undefined) return parseFailure(`${duplicate} is named twice`);
  const sides = texts.map((side) =>
    isAll(side) ? undefined : side.split(',').map((name) => names.node(name) ?? name),
  );
  if (commandName === 'partition') return parsePartition(sides, oneWay, duration) ?? usageError;
  const links = linksOf(sides, oneWay);
  return links === undefined
    ? usageError
    : parseShapingFault(commandName, links, args.slice(1), { ...filter, ...duration });
}

type Sides = readonly (readonly string[] | undefined)[];
type Timed = Pick<Partition<string>, 'lasts'>;

function parsePartition(sides: Sides, oneWay: boolean, duration: Timed): ParsedFault<LinkFault<string>> | undefined {
  const named = sides.filter((side) => side !== undefined);
  if (named.length !== sides.length || named.length < 2 || (oneWay && named.length > 2)) return undefined;
  return { ok: true, fault: { verb: 'partition', sides: named, ...(oneWay ? { oneWay } : {}), ...duration } };
}

function linksOf(sides: Sides, oneWay: boolean): LinkEnds<string> | undefined {
  const [from, to] = sides;
  if (sides.length > 2) return undefined;
  return { ...(from && { from }), ...(to && { to }), ...(oneWay || (from ?? to) === undefined ? {} : { both: true }) };
}

function parseShapingFault(
  commandName: Exclude<LinkCommandName, 'partition' | 'heal'>,
  links: LinkEnds<string>,
  [value = '', second = '']: readonly string[],
  filter: Timed & Pick<FrameFilter, 'message' | 'nth'>,
): ParsedFault<LinkFault<string>> {
  const common = { links, ...filter };
  switch (commandName) {
    case 'break':
      return { ok: true, fault: { verb: commandName, links } };
    case 'hold':
      return filter.lasts === undefined
        ? parseFailure(usage.hold)
        : { ok: true, fault: { verb: commandName, ...common, lasts: filter.lasts } };
    case 'delay': {
      const delay = parseDelay(value);
      if (delay !== undefined) return { ok: true, fault: { verb: commandName, ...common, delay } };
      // Of the parameters of a Pareto delay, only the first is a duration.
      const parameters = value.split(':').slice(1);
      const durations = /^pareto/i.test(value) ? parameters.slice(0, 1) : parameters;
      return parseFailure(`${value} is not a valid delay${durationHint(...durations)}: ${usage.delay}`);
    }
    case 'burst': {
      const begins = parseProbability(value);
      const ends = parseProbability(second);
      const invalid = begins === undefined ? value : second;
      if (begins === undefined || ends === undefined)
        return parseFailure(`${invalid} is not a probability from 0 to 1: ${usage.burst}`);
      return { ok: true, fault: { verb: commandName, ...common, begins, ends } };
    }
    default: {
      const probability = parseProbability(value);
      if (probability === undefined)
        return parseFailure(`${value} is not a probability from 0 to 1: ${usage[commandName]}`);
      return { ok: true, fault: { verb: commandName, ...common, probability } };
    }
  }
}

const isFilterArgument = (arg: string): boolean => /^(?:message|nth)=/i.test(arg);

/** Returns the message filter, or an error message. */
function parseFilter(rawArgs: readonly string[], names: NameResolver): Pick<FrameFilter, 'message' | 'nth'> | string {
  const filters = rawArgs.filter(isFilterArgument);
  const filterValues = new Map(filters.map((arg) => arg.toLowerCase().split('=') as [string, string]));
  if (filterValues.size < filters.length)
    return `message and nth may each be given only once, found ${filters.join(' ')}`;
  const typed = filterValues.get('message');
  const nth = filterValues.get('nth');
  const message = typed === undefined ? undefined : resolveMessage(typed, names);
  if (typed !== undefined && message === undefined)
    return `there is no message kind ${typed}${didYouMean(typed, names.messages ?? [])}: use a name such as bully.ok`;
  if (nth === undefined) return message === undefined ? {} : { message };
  if (!/^[1-9]\d{0,5}$/.test(nth)) return `${nth} is not a valid position: nth=1 is the first message`;
  return message === undefined
    ? '--nth needs the kind of message to count, such as --message bully.ok'
    : { message, nth: Number(nth) };
}

/** The message types of a user's program are not known in advance, so any type is accepted. */
function resolveMessage(typed: string, { messages, program }: NameResolver): string | undefined {
  if (parseProgramName(typed) !== undefined) return typed;
  if (program !== undefined && typed !== '' && !typed.includes('.'))
    return fullNameOf({ kind: `program.${program}`, type: typed });
  return messages === undefined ? typed : matchName(typed, messages);
}

function parseProbability(text: string): number | undefined {
  const value = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
  return value >= 0 && value <= 1 ? value : undefined;
}

export const parseFailure = (error: string): { readonly ok: false; readonly error: string } => ({ ok: false, error });

/** Returns ` (reason)` for the first text that is a malformed duration, or else an empty string. */
export function durationHint(...texts: readonly string[]): string {
  const cause = texts.map(explainDuration).find((found) => found !== undefined);
  return cause === undefined ? '' : ` (${cause})`;
}

export const durationError = (commandName: string, text: string): string =>
  `${text} is not a valid duration for ${commandName}${durationHint(text)}: use up to 10min, such as 30s`;
export const isFaultDuration = (lasts: Duration | undefined): lasts is Duration =>
  lasts !== undefined && lasts > 0 && lasts <= maxFaultDuration;

/** Formats a fault as the arguments that `parseLinkFaultArguments` reads. */
export function formatLinkFaultArguments(fault: LinkFault<string>): readonly string[] {
  if (fault.verb === 'heal') return [];
  const duration = 'lasts' in fault && fault.lasts !== undefined ? [`${fault.lasts}us`] : [];
  if (fault.verb === 'partition')
    return [fault.sides.map(formatSide).join(fault.oneWay === true ? ':' : '/'), ...duration];
  const { from, to, both = false } = fault.links;
  const linkText =
    from === undefined && to === undefined ? 'all' : `${formatSide(from)}${both ? '/' : ':'}${formatSide(to)}`;
  if (fault.verb === 'break') return [linkText];
  const { message, nth } = fault;
  return [
    linkText,
    ...formatFaultValues(fault),
    ...duration,
    ...(message === undefined ? [] : [`message=${message}`]),
    ...(nth === undefined ? [] : [`nth=${nth}`]),
  ];
}

/** Formats the fault's own values, without its links and duration. */
export function formatFaultValues(fault: LinkFault<unknown>): readonly string[] {
  switch (fault.verb) {
    case 'heal':
    case 'partition':
    case 'hold':
    case 'break':
      return [];
    case 'delay':
      return [formatDelay(fault.delay)];
    case 'burst':
      return [`${fault.begins}`, `${fault.ends}`];
    default:
      return [`${(fault satisfies ShapingFault<unknown>).probability}`];
  }
}

const formatSide = (side: readonly string[] | undefined): string => side?.join() ?? 'all';
