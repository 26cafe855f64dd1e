/** How the command line reads its values: each reader says what is allowed, and commander turns that into exit code 2. */
import { type Command, InvalidArgumentError } from 'commander';
import { constant, type Delay, delayExamples, parseDelay } from '../../shared/faults/delay.ts';
import { didYouMean, listChoices, matchName, suggestNames } from '../../shared/names.ts';
import { type NodeId, nodeId } from '../../shared/protocol.ts';
import { type Duration, explainDuration, none, parseDuration, seconds } from '../../shared/time.ts';

export function whole(least: number, most: number): (text: string) => number {
  return (text) => {
    const n = Number(text);
    if (!/^-?\d+$/.test(text) || n < least || n > most) throw new InvalidArgumentError(`Give a whole number from ${least} to ${most}.`);
    return n;
  };
}

export function real(least: number, most: number): (text: string) => number {
  return (text) => {
    const n = Number(text);
    if (text.trim() === '' || !Number.isFinite(n) || n < least || n > most) throw new InvalidArgumentError(`Give a number from ${least} to ${most}.`);
    return n;
  };
}

export function duration(text: string): Duration {
  const value = parseDuration(text);
  if (value === undefined || value < 0) throw durationError(text, 'a duration such as 250us, 20ms, 10s or 5min');
  return value;
}

const maxSpanHours = 240;

/** How long a simulated run lasts. */
export function span(text: string): Duration {
  const value = duration(text);
  if (value > seconds(maxSpanHours * 3_600)) throw new InvalidArgumentError(`Give a duration of at most ${maxSpanHours}h.`);
  return value;
}

function durationError(text: string, allowed: string): InvalidArgumentError {
  const cause = explainDuration(text);
  return new InvalidArgumentError(`Give ${allowed}${cause === undefined ? '' : ` (${cause})`}.`);
}

export function delay(text: string): Delay {
  const value = matchName(text, ['none']) === undefined ? parseDelay(text) : constant(none);
  if (value === undefined) {
    throw durationError(text.split(':').find((part) => part.includes(',')) ?? '', `none, ${delayExamples}`);
  }
  return value;
}

/** `5` or `6,7,8`. */
export function ids(text: string): readonly number[] {
  if (!/^\s*\d+\s*(?:,\s*\d+\s*)*$/.test(text)) throw new InvalidArgumentError('Give ids, such as 5 or 6,7,8.');
  return [...new Set(text.split(',').map(Number))];
}

/** Whom each member asks, the first one first: `1,2,3/2,3/3`. */
export const quorums = (text: string): readonly (readonly NodeId[])[] => text.split('/').map((asked) => ids(asked).map(nodeId));

/** Several of these names, by commas. */
export const listOf =
  <T extends string>(names: readonly T[]) =>
  (text: string): readonly T[] => {
    const matches = text.split(',').map((word) => {
      const name = matchName(word, names);
      if (name === undefined) throw new InvalidArgumentError(`There is no ${word.trim()}${didYouMean(word, names)}: use ${names.join(', ')}.`);
      return name;
    });
    return [...new Set(matches)];
  };

/** A seed is any 32-bit number; the same seed gives the same bytes. */
export const seed = whole(0, 0xffff_ffff);

/** One of many names, in any letter case. The error names the nearest ones, or else gives the hint `where`. */
export function oneOf(names: readonly string[], where: string): (text: string) => string {
  return (text) => {
    const name = matchName(text, names);
    if (name !== undefined) return name;
    const near = suggestNames(text, names);
    throw new InvalidArgumentError(`There is none of that name. ${near.length > 0 ? `(Did you mean ${listChoices(near)}?)` : where}`);
  };
}

/** Makes every option and argument that has a list of choices, in `command` and its subcommands, accept any letter case and `_` for `-`. */
export function acceptAnyCase(command: Command): void {
  for (const input of [...command.options, ...command.registeredArguments]) {
    const { argChoices, parseArg } = input;
    if (argChoices !== undefined && parseArg !== undefined)
      input.parseArg = <T>(text: string, previous: T): T => parseArg(matchName(text, argChoices) ?? text, previous);
  }
  for (const subcommand of command.commands) acceptAnyCase(subcommand);
}

/**
 * A line for each option that was given and changes nothing, since none of those `about` whom the command is listens to it. `listeners` are named
 * for options that not everybody listens to.
 */
export function idle(
  command: Command,
  about: readonly (string | undefined)[],
  listeners: Readonly<Record<string, readonly string[]>>,
): readonly string[] {
  const subjects = about.filter((name) => name !== undefined);
  const given = command.options.filter((option) => command.getOptionValueSource(option.attributeName()) === 'cli');
  return given
    .filter((option) => subjects.length > 0 && !(listeners[option.attributeName()] ?? subjects).some((name) => subjects.includes(name)))
    .map(({ long }) => `${long} changes nothing here: it is not for ${subjects.join(' and ')}`);
}
