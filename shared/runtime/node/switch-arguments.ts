/**
 * The choices for a switch, and the syntax of its arguments: `election=ring clock=cristian`. Parts that are not named
 * stay unchanged.
 */

import { disciplineNames } from '../../algorithms/clocks/disciplines/index.ts';
import { electionNames, safeVariantHint, supportsMode } from '../../algorithms/elections/index.ts';
import { lockNames } from '../../algorithms/locks/index.ts';
import { foldName } from '../../core/text/names.ts';
import { parseDuration, seconds } from '../../core/time.ts';
import type { Choice } from './setup.ts';
import type { Node } from './types.ts';

export { safeVariantHint as whichIsSafe, supportsMode as isVariant };

/** The valid values of each part. */
export const choices = {
  election: electionNames,
  mode: ['classic', 'safe'],
  clock: ['cristian', 'berkeley'],
  discipline: disciplineNames,
  mutex: lockNames,
} as const;

/**
 * The algorithms that a node can run. A switch cannot choose `program`, because the command that runs a user's program
 * must be given when the node starts.
 */
export const runnable = {
  election: [...choices.election, 'program'],
  clock: [...choices.clock, 'program'],
  mutex: [...choices.mutex, 'program'],
} as const;

/** The values that a user may type. `mutex=off` is `null` on the wire. */
export const switchable: Readonly<Record<keyof typeof choices, readonly string[]>> = {
  ...choices,
  mutex: [...choices.mutex, 'off'],
};

/** The range of a switched period. */
export const switchedPeriods = { shortest: seconds(1), longest: seconds(60) };

/** The disciplines that `rate-correction` selects. */
const rateCorrections = { on: 'strip', off: 'offset' } as const;

/** Each argument that a user may type, apart from a period, and what it changes. */
const namedChoices: ReadonlyMap<string, Partial<Choice>> = new Map([
  ...Object.entries(switchable).flatMap(([part, names]) =>
    names.map((name) => [`${part}=${name}`, { [part]: name === 'off' ? null : name }] as const),
  ),
  ...(['on', 'off'] as const).flatMap((word): [string, Partial<Choice>][] => [
    [`sync=${word}`, { sync: word }],
    [`rate-correction=${word}`, { discipline: rateCorrections[word] }],
  ]),
]);

const allowedArguments = [
  ...Object.entries(switchable).map(([part, names]) => `${part}=${names.join('|')}`),
  'period=DURATION',
  'sync=on|off',
  'rate-correction=on|off',
].join(', ');

type ParsedSwitch =
  | { readonly ok: true; readonly command: Extract<Node['command'], { kind: 'node.switch' }> }
  | { readonly ok: false; readonly error: string };

/** Parses arguments such as `election=ring`, in any letter case. */
export function parseSwitch(args: readonly string[]): ParsedSwitch {
  const found = args.join(' ') || 'nothing';
  const usage = `switch needs one or more of these, each at most once: ${allowedArguments}; found ${found}`;
  if (args.length === 0) return { ok: false, error: usage };
  let choice: Partial<Choice> = {};
  for (const arg of args.map(foldName)) {
    const asked = arg.startsWith('period=') ? parsePeriod(arg.slice('period='.length)) : namedChoices.get(arg);
    if (typeof asked === 'string') return { ok: false, error: asked };
    if (asked === undefined) return { ok: false, error: usage };
    if (asked.discipline !== undefined && choice.discipline !== undefined)
      return {
        ok: false,
        error: `rate-correction chooses a discipline, so give only one of them, once; found ${found}`,
      };
    if (Object.keys(asked).some((part) => part in choice)) return { ok: false, error: usage };
    choice = { ...choice, ...asked };
  }
  const { election, mode } = choice;
  if (election !== undefined && mode !== undefined && !supportsMode(election, mode))
    return { ok: false, error: `there is no safe variant of ${election}: ${safeVariantHint}` };
  return { ok: true, command: { kind: 'node.switch', ...choice } };
}

function parsePeriod(text: string): Partial<Choice> | string {
  const period = parseDuration(text);
  const { shortest, longest } = switchedPeriods;
  if (period !== undefined && period >= shortest && period <= longest) return { period };
  const range = `${formatChoice(shortest)} to ${formatChoice(longest)}`;
  return `the period must be a duration from ${range}, such as 10s; found ${text || 'nothing'}`;
}

/** A choice as a user types it. */
export function formatChoice(value: Choice[keyof Choice]): string {
  return typeof value === 'number' ? `${value / 1e6}s` : (value ?? 'off');
}

/** The arguments that `parseSwitch` reads. */
export const switchArguments = (choice: Partial<Choice>): readonly string[] =>
  Object.entries(choice).map(([part, value]) => `${part}=${formatChoice(value)}`);

export const noLeaderToSwitch = 'there is no leader, and only the leader can switch algorithms';
