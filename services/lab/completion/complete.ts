/**
 * Finds the completions of a word. It follows the words before it through the Commander definitions, to the command,
 * option or argument that is due.
 */
import type { Command, Option } from 'commander';
import { foldName } from '../../../shared/core/text/names.ts';
import { helpTopics } from '../help/help.ts';
import { findValues, type Slot, type Values } from './values.ts';
import type { Typed } from './words.ts';

export interface Candidate {
  /** The whole word. */
  readonly word: string;
  readonly description?: string;
}

export interface Completion {
  readonly candidates: readonly Candidate[];
  /** The shell adds the paths of this kind. */
  readonly paths?: Values['paths'];
}

interface Position extends Omit<Slot, 'input'> {
  /** The option whose value is the next word. */
  readonly pending: Option | undefined;
  /** False after `--`. */
  readonly acceptsOptions: boolean;
}

export async function complete(program: Command, { words, current }: Typed): Promise<Completion> {
  const position = followWords(program, words);
  const { command, args, pending, acceptsOptions } = position;
  if (pending !== undefined) return completeValue({ ...position, input: pending }, current);
  if (acceptsOptions && current.startsWith('-')) {
    const [, flag = '', value] = /^(--[^=]+)=(.*)$/s.exec(current) ?? [];
    if (value === undefined) return { candidates: startingWith(current, listOptions(command)) };
    const option = findOption(command, flag);
    return option === undefined ? { candidates: [] } : completeValue({ ...position, input: option }, value, `${flag}=`);
  }
  if (command.commands.length > 0) {
    if (args.length > 1 || (args.length === 1 && args[0] !== 'help')) return { candidates: [] };
    const topics = args.length === 1 && command === program ? [...helpTopics] : [];
    const words = [...topics.map(([word, { description }]) => ({ word, description })), ...listCommands(command)];
    return { candidates: startingWith(current, words) };
  }
  const last = command.registeredArguments.at(-1);
  const argument = command.registeredArguments[args.length] ?? (last?.variadic ? last : undefined);
  if (argument !== undefined) return completeValue({ ...position, input: argument }, current);
  return { candidates: acceptsOptions ? startingWith(current, listOptions(command)) : [] };
}

function followWords(program: Command, words: readonly string[]): Position {
  let command = program;
  let pending: Option | undefined;
  let acceptsOptions = true;
  const args: string[] = [];
  const options = new Map<string, string>();
  for (const word of words) {
    const subcommand = args.length === 0 ? command.commands.find((each) => each.name() === foldName(word)) : undefined;
    if (pending !== undefined) {
      options.set(pending.name(), word);
      pending = undefined;
    } else if (acceptsOptions && word === '--') acceptsOptions = false;
    // A word such as `-2s` is a negative value.
    else if (acceptsOptions && /^-[^\d.]/.test(word)) {
      const [flag = '', value] = word.split(/=(.*)/s);
      const option = findOption(command, flag);
      if (value === undefined) pending = option;
      else if (option !== undefined) options.set(option.name(), value);
    } else if (subcommand !== undefined) command = subcommand;
    else args.push(word);
  }
  return { command, args, options, pending, acceptsOptions };
}

/** Finds an option that takes a value. */
const findOption = (command: Command, flag: string): Option | undefined =>
  command.options.find(({ long, short, required }) => required && [long, short].includes(flag.toLowerCase()));

function listOptions(command: Command): readonly Candidate[] {
  const options = command.createHelp().visibleOptions(command);
  return options.flatMap(({ long, description }) => (long === undefined ? [] : [{ word: long, description }]));
}

function listCommands(command: Command): readonly Candidate[] {
  const commands = command.createHelp().visibleCommands(command);
  return commands.map((each) => ({ word: each.name(), description: each.description() }));
}

const startingWith = (typed: string, candidates: readonly Candidate[]): readonly Candidate[] =>
  candidates.filter(({ word }) => foldName(word).startsWith(foldName(typed)));

/** `prefix` is the part of the word before the value, such as `--on=`. */
async function completeValue(slot: Slot, typed: string, prefix = ''): Promise<Completion> {
  const { paths, ...values } = await findValues(slot);
  return { candidates: combineNames(values, typed).map((word) => ({ word: prefix + word })), paths };
}

/**
 * Completes the last name in a word such as `kmc,mit/ta`. If only one name fits and more may follow, the longer words
 * are offered too. The shell then inserts that name without a space after it.
 */
function combineNames({ names = [], alone = [], separatorsAfter }: Values, typed: string): readonly string[] {
  const head = separatorsAfter === undefined ? '' : (/^.*[,/:]/s.exec(typed)?.[0] ?? '');
  const namesAfter = (start: string): readonly string[] => {
    const used = start.split(/[,/:]/).map(foldName);
    return names.filter((name) => !used.includes(name)).map((name) => start + name);
  };
  const isAllowed = head === '' || separatorsAfter?.(head.slice(0, -1)).includes(head.slice(-1)) === true;
  const words = isAllowed
    ? [...alone, ...namesAfter(head)].filter((word) => foldName(word).startsWith(foldName(typed)))
    : [];
  const [only] = words;
  if (only === undefined || words.length > 1 || alone.includes(only)) return words;
  return [only, ...(separatorsAfter?.(only) ?? []).flatMap((separator) => namesAfter(only + separator))];
}
