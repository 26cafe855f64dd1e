/** What the clock, election and lock code needs to know about a user's program. `shared/runtime/program/` runs the program. */
import type { Descriptor } from './descriptor.ts';

/** The parts of a member that a user's program can replace. */
export const replaceableParts = ['clock', 'election', 'mutex'] as const;
export type ProgramPart = (typeof replaceableParts)[number];

/** The name of the algorithm of each part. */
type AlgorithmNames = Readonly<Partial<Record<ProgramPart, string | null | undefined>>>;

/** The parts whose algorithm is a user's program. A valid configuration has at most one. */
export const programPartsOf = (names: AlgorithmNames | null): readonly ProgramPart[] =>
  replaceableParts.filter((part) => names?.[part] === 'program');

/** A program's message between two nodes. `body` is the JSON object of all its fields except `type`. */
export interface ProgramMessage<W extends ProgramPart = ProgramPart> {
  readonly kind: `program.${W}`;
  readonly type: string;
  readonly body: string;
}

/** The node uses a single timer of its own for all timers of a program. */
export type ProgramTimer<W extends ProgramPart = ProgramPart> = `program.${W}-timer`;

/** The maximum number of characters of a message's `type` and `body`. */
export const maxTypeLength = 32;
export const maxBodyLength = 4_096;

export const programDescriptor = {
  name: 'program',
  title: 'Your program',
  source: ['Your own code'],
} as const satisfies Partial<Descriptor>;

/** The error for an attempt to run the algorithm `program` without a program. */
export const missingProgram = (part: ProgramPart): Error =>
  new Error(`the ${part} algorithm is "program", but no program was given`);
