/**
 * Reads the settings of a user's own program from the environment. A node takes the program's command from no other
 * source.
 */

import { resolve } from 'node:path';
import { type ProgramPart, programPartsOf, replaceableParts } from '../../../shared/core/program.ts';
import { listChoices } from '../../../shared/core/text/names.ts';
import { programLimits } from '../../../shared/runtime/program/protocol.ts';
import { isFolder } from '../files.ts';
import type { VariableValues } from './variables.ts';

export interface ProgramConfig {
  /** One line for the shell. */
  readonly command: string;
  /** The command's working directory. */
  readonly folder: string;
  readonly answerMs: number;
}

type PartValues = Readonly<Partial<Record<Uppercase<ProgramPart>, string | undefined>>>;

/** The parts (clock, election or mutex) whose algorithm is set to `program`. */
export const programParts = ({ CLOCK: clock, ELECTION: election, MUTEX: mutex }: PartValues): readonly ProgramPart[] =>
  programPartsOf({ clock, election, mutex });

export const programConfig = ({
  PROGRAM_COMMAND,
  PROGRAM_FOLDER = '.',
  PROGRAM_TIMEOUT_MS,
}: VariableValues): ProgramConfig | undefined =>
  PROGRAM_COMMAND === undefined
    ? undefined
    : {
        command: PROGRAM_COMMAND,
        folder: resolve(PROGRAM_FOLDER),
        answerMs: PROGRAM_TIMEOUT_MS ?? programLimits.answerMs,
      };

/** How an error message names the settings: as variables or as options. */
export interface SettingNames {
  part(part: ProgramPart): string;
  readonly command: string;
  readonly example: string;
}

const asVariables: SettingNames = {
  part: (part) => `${part.toUpperCase()}=program`,
  command: 'PROGRAM_COMMAND',
  example: 'PROGRAM_COMMAND="python3 bully.py"',
};

/** Returns an error if more than one part is `program`. This check applies to all nodes and to the console. */
export function validateProgramPart(values: PartValues, names: SettingNames = asVariables): readonly string[] {
  const parts = programParts(values);
  return parts.length > 1
    ? [`${parts.map(names.part).join(' and ')} cannot be combined: a program replaces one algorithm at a time`]
    : [];
}

/**
 * Returns an error unless a member has both a part that is set to `program` and a command, or neither. Only members run
 * a program.
 */
export function validateProgramCommand(values: VariableValues, names: SettingNames = asVariables): readonly string[] {
  const [part] = programParts(values);
  const program = programConfig(values);
  if (program === undefined)
    return part === undefined
      ? []
      : [`${names.part(part)} needs the command that starts your program, such as ${names.example}`];
  if (part === undefined)
    return [
      `${names.command} needs the part that your program fills: add ${listChoices(replaceableParts.map(names.part))}`,
    ];
  return isFolder(program.folder) ? [] : [`PROGRAM_FOLDER=${values.PROGRAM_FOLDER} is not a folder`];
}
