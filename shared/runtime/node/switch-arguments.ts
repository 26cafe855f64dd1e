/**
 * The choices for a switch, and the syntax of its arguments: `election=ring clock=cristian`. Parts that are not named
 * stay unchanged.
 */
import { disciplineNames } from '../../algorithms/clocks/disciplines/index.ts';
import { electionNames, safeVariantHint, supportsMode } from '../../algorithms/elections/index.ts';
import { lockNames } from '../../algorithms/locks/index.ts';
import { foldName } from '../../core/text/names.ts';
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
export const switchable: Readonly<Record<keyof Choice, readonly string[]>> = {
  ...choices,
  mutex: [...choices.mutex, 'off'],
};

type ParsedSwitch =
  | { readonly ok: true; readonly command: Extract<Node['command'], { kind: 'node.switch' }> }
  | { readonly ok: false; readonly error: string };

/** Parses arguments such as `election=ring`, in any letter case. */
export function parseSwitch(args: readonly string[]): ParsedSwitch {
  const parts = Object.keys(switchable) as (keyof typeof switchable)[];
  const known = parts.flatMap((part) =>
    switchable[part].map((name) => ({ text: `${part}=${name}`, part, name: name === 'off' ? null : name })),
  );
  const asked = args.flatMap((arg) => known.filter(({ text }) => text === foldName(arg)));
  if (args.length === 0 || asked.length < args.length || new Set(asked.map(({ part }) => part)).size < asked.length) {
    const allowed = parts.map((p) => `${p}=${switchable[p].join('|')}`).join(', ');
    return {
      ok: false,
      error: `switch needs one or more of these, each at most once: ${allowed}; found ${args.join(' ') || 'nothing'}`,
    };
  }
  const choice = Object.fromEntries(asked.map(({ part, name }) => [part, name])) as Partial<Choice>;
  const { election, mode } = choice;
  if (election !== undefined && mode !== undefined && !supportsMode(election, mode))
    return { ok: false, error: `there is no safe variant of ${election}: ${safeVariantHint}` };
  return { ok: true, command: { kind: 'node.switch', ...choice } };
}

/** The arguments that `parseSwitch` reads. */
export const switchArguments = (choice: Partial<Choice>): readonly string[] =>
  Object.entries(choice).map(([part, name]) => `${part}=${name ?? 'off'}`);

export const noLeaderToSwitch = 'there is no leader, and only the leader can switch algorithms';
