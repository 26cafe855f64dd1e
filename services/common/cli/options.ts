/** Parsers for command-line values. Each error states what is allowed, and Commander turns it into exit code 2. */
import { type Command, InvalidArgumentError } from 'commander';
import { type NodeId, nodeId } from '../../../shared/core/protocol.ts';
import { didYouMean, listChoices, matchName, suggestNames } from '../../../shared/core/text/names.ts';
import { type Duration, explainDuration, none, parseDuration, seconds } from '../../../shared/core/time.ts';
import { constantDelay, type Delay, delayExamples, parseDelaySetting } from '../../../shared/runtime/faults/delay.ts';

export function integerIn(min: number, max: number): (text: string) => number {
  return (text) => {
    const n = Number(text);
    if (!/^-?\d+$/.test(text) || n < min || n > max)
      throw new InvalidArgumentError(`Give a whole number from ${min} to ${max}.`);
    return n;
  };
}

export function numberIn(min: number, max: number): (text: string) => number {
  return (text) => {
    const n = Number(text);
    if (text.trim() === '' || !Number.isFinite(n) || n < min || n > max)
      throw new InvalidArgumentError(`Give a number from ${min} to ${max}.`);
    return n;
  };
}

export function parseDurationOption(text: string): Duration {
  const value = parseDuration(text);
  if (value === undefined || value < 0) throw durationError(text, 'a duration such as 250us, 20ms, 10s or 5min');
  return value;
}

const maxSpanHours = 240;

/** Parses the length of a simulated run. */
export function parseSpanOption(text: string): Duration {
  const value = parseDurationOption(text);
  if (value > seconds(maxSpanHours * 3_600))
    throw new InvalidArgumentError(`Give a duration of at most ${maxSpanHours}h.`);
  return value;
}

/** Parses a limit of real time, and returns it in milliseconds. */
export function parseTimeoutOption(text: string): number {
  const ms = Math.round((parseDuration(text) ?? 0) / 1_000);
  if (ms < 1 || ms > 86_400_000) throw durationError(text, 'a duration above zero, such as 2s, up to 24h');
  return ms;
}

function durationError(text: string, allowed: string): InvalidArgumentError {
  const cause = explainDuration(text);
  return new InvalidArgumentError(`Give ${allowed}${cause === undefined ? '' : ` (${cause})`}.`);
}

export function parseDelayOption(text: string): Delay {
  const value = matchName(text, ['none']) === undefined ? parseDelaySetting(text) : constantDelay(none);
  if (value === undefined) {
    throw durationError(text.split(':').find((part) => part.includes(',')) ?? '', `none, ${delayExamples}`);
  }
  return value;
}

/** Parses `5` or `6,7,8`. Like every parser of a list, it adds to the `earlier` values of a repeated option. */
export function parseIdsOption(text: string, earlier: readonly number[] = []): readonly number[] {
  if (!/^\s*\d+\s*(?:,\s*\d+\s*)*$/.test(text)) throw new InvalidArgumentError('Give ids, such as 5 or 6,7,8.');
  return [...new Set([...earlier, ...text.split(',').map(Number)])];
}

/** Parses the quorum of each member, starting with member 1: `1,2,3/2,3/3`. */
export const parseQuorumsOption = (
  text: string,
  earlier: readonly (readonly NodeId[])[] = [],
): readonly (readonly NodeId[])[] => [
  ...earlier,
  ...text.split('/').map((quorum) => parseIdsOption(quorum).map(nodeId)),
];

/** A parser that also tells the shell completion which names it accepts. */
export interface NamesParser<T> {
  (text: string): T;
  readonly names: readonly string[];
  readonly isList: boolean;
}

/** Returns a parser for a comma-separated list of these names. */
export function listOf<T extends string>(names: readonly T[]): NamesParser<readonly T[]> {
  const parse = (text: string, earlier: readonly T[] = []): readonly T[] => {
    const matches = text.split(',').map((word) => {
      const name = matchName(word, names);
      if (name === undefined)
        throw new InvalidArgumentError(
          `There is no ${word.trim()}${didYouMean(word, names)}: use ${names.join(', ')}.`,
        );
      return name;
    });
    return [...new Set([...earlier, ...matches])];
  };
  return Object.assign(parse, { names, isList: true });
}

/** A seed is any unsigned 32-bit number. */
export const parseSeedOption = integerIn(0, 0xffff_ffff);

/**
 * Returns a parser for one of `names`, in any letter case. The error suggests the nearest names, or else gives `hint`.
 */
export function oneOf(names: readonly string[], hint: string): NamesParser<string> {
  const parse = (text: string): string => {
    const name = matchName(text, names);
    if (name !== undefined) return name;
    const near = suggestNames(text, names);
    throw new InvalidArgumentError(
      `That name is unknown. ${near.length > 0 ? `(Did you mean ${listChoices(near)}?)` : hint}`,
    );
  };
  return Object.assign(parse, { names, isList: false });
}

/**
 * Returns a warning for each given option that does not apply to any of the `selected` algorithms. `scopes` maps an
 * option to the algorithms that it applies to. An option that is not in `scopes` applies to all algorithms.
 */
export function unusedOptionWarnings(
  command: Command,
  selected: readonly (string | undefined)[],
  scopes: Readonly<Record<string, readonly string[]>>,
): readonly string[] {
  const algorithms = selected.filter((name) => name !== undefined);
  const given = command.options.filter((option) => command.getOptionValueSource(option.attributeName()) === 'cli');
  return given
    .filter(
      (option) =>
        algorithms.length > 0 &&
        !(scopes[option.attributeName()] ?? algorithms).some((name) => algorithms.includes(name)),
    )
    .map(({ long }) => `${long} has no effect here: it does not apply to ${algorithms.join(' and ')}`);
}
