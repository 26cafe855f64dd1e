/** What a running cluster can be switched to, and how that is said: `election=ring clock=cristian`. What is not named stays as it is. */
import { disciplineNames } from '../clocks/disciplines/index.ts';
import { electionNames, isVariant, whichIsSafe } from '../elections/index.ts';
import { lockNames } from '../locks/index.ts';
import { foldName } from '../names.ts';
import type { Choice } from './setup.ts';
import type { Node } from './words.ts';

export { isVariant, whichIsSafe };

/** What there is to choose from. */
export const choices = {
  election: electionNames,
  mode: ['classic', 'safe'],
  clock: ['cristian', 'berkeley'],
  discipline: disciplineNames,
  mutex: lockNames,
} as const;

/** `off` for no lock is said otherwise on the wire. */
export const switchable: Readonly<Record<keyof Choice, readonly string[]>> = { ...choices, mutex: [...choices.mutex, 'off'] };

type ParsedSwitch =
  | { readonly ok: true; readonly command: Extract<Node['command'], { kind: 'node.switch' }> }
  | { readonly ok: false; readonly error: string };

/** Parses arguments such as `election=ring`, in any letter case. */
export function parseSwitch(args: readonly string[]): ParsedSwitch {
  const parts = Object.keys(switchable) as (keyof typeof switchable)[];
  const known = parts.flatMap((part) => switchable[part].map((name) => ({ said: `${part}=${name}`, part, name: name === 'off' ? null : name })));
  const asked = args.flatMap((arg) => known.filter(({ said }) => said === foldName(arg)));
  if (args.length === 0 || asked.length < args.length || new Set(asked.map(({ part }) => part)).size < asked.length) {
    const allowed = parts.map((p) => `${p}=${switchable[p].join('|')}`).join(', ');
    return { ok: false, error: `switch needs what to run instead: ${allowed}, each once; found ${args.join(' ') || 'nothing'}` };
  }
  const choice = Object.fromEntries(asked.map(({ part, name }) => [part, name])) as Partial<Choice>;
  const { election, mode } = choice;
  if (election !== undefined && mode !== undefined && !isVariant(election, mode))
    return { ok: false, error: `there is no safe variant of ${election}: ${whichIsSafe}` };
  return { ok: true, command: { kind: 'node.switch', ...choice } };
}

/** The arguments that `parseSwitch` reads. */
export const switchArguments = (choice: Partial<Choice>): readonly string[] =>
  Object.entries(choice).map(([part, name]) => `${part}=${name ?? 'off'}`);
