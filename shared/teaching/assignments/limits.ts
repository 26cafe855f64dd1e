/** The limits of an assignment folder. docs/reference/formats.md lists them. */
import { seconds } from '../../core/time.ts';

export const assignmentLimits = {
  /** Characters of one file, and of all files that the assignment names. */
  fileLength: 262_144,
  totalLength: 1_048_576,
  stages: 30,
  seeds: 1_000,
  points: 1_000,
  /** Each node is a process of the student's program. */
  nodes: 12,
  span: seconds(600),
  /** Lines of `timeline` and of `links`, and the faults that a `nemesis` makes of them. */
  lines: 200,
  variables: 20,
  /** Values in the list of one variable. */
  choices: 20,
  /** With more heartbeats of the failure detector, a run takes many seconds whatever the program does. */
  heartbeats: 400_000,
} as const;

/** A larger file need not be read, because no encoding takes more than four bytes for a character. */
export const maxFileBytes = 4 * assignmentLimits.fileLength;
export const fileTooLarge = {
  refused: `it is too large: a file may have up to ${assignmentLimits.fileLength} characters`,
} as const;
