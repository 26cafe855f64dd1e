/** The exercises, in the order of the lab sheet. */
import { berkeley } from './berkeley.ts';
import { bully } from './bully.ts';
import { cristian } from './cristian.ts';
import { mutex } from './mutex.ts';
import { ring } from './ring.ts';
import type { Exercise, Input } from './types.ts';

export const exercises = { cristian, berkeley, bully, ring, mutex } as const satisfies Readonly<
  Record<string, Exercise>
>;
export type ExerciseName = keyof typeof exercises;
export const exerciseNames = Object.keys(exercises) as readonly ExerciseName[];

/** PowerShell would split an unquoted list at its commas. */
const quote = (value: string): string => (/^[\w:.=+-]+$/.test(value) ? value : `"${value}"`);

/** The command that runs an exercise with this input. */
export const formatCommand = (name: ExerciseName, input: Input): string =>
  ['npx lockstep exercise', name, ...Object.entries(input).map(([flag, value]) => `--${flag} ${quote(value)}`)].join(
    ' ',
  );
