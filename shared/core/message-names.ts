/**
 * The names of the messages of users' own programs.
 *
 * On the wire, all messages of a program have one kind, such as `program.election`. Counts, metrics, link faults and
 * diagrams tell them apart by their full name, which ends with the program's own type: `program.election.ok`. The full
 * name of a built-in message is its kind.
 */

import { maxTypeLength, type ProgramPart } from './program.ts';

const programKind = /^program\.(clock|election|mutex)$/;
const programName = /^program\.(clock|election|mutex)(?:\.([\p{L}\p{N}_.-]{1,32}))?$/u;

/**
 * A program can use any number of message types. Counts and metrics distinguish this many types, and count all further
 * types under the message's kind.
 */
export const maxCountedTypes = 16;

/**
 * In a message's `type`, every character except letters, digits, `.` and `-` becomes `_`, so a name is one word that
 * needs no quotes or escapes.
 */
export function fullNameOf(message: { readonly kind: string; readonly type?: unknown }): string {
  const { kind, type } = message;
  if (typeof type !== 'string' || !programKind.test(kind)) return kind;
  return `${kind}.${type.slice(0, maxTypeLength).replaceAll(/[^\p{L}\p{N}.-]/gu, '_') || '_'}`;
}

/** Splits the full name or the kind of a program's message. Returns `undefined` for any other name. */
export function parseProgramName(
  name: string,
): { readonly kind: string; readonly part: ProgramPart; readonly type: string | undefined } | undefined {
  const [, part, type] = programName.exec(name) ?? [];
  return part === undefined ? undefined : { kind: `program.${part}`, part: part as ProgramPart, type };
}

/** The name to show for a full name: `ok` for `program.election.ok`. Any other name stays as it is. */
export const displayNameOf = (name: string): string => parseProgramName(name)?.type ?? name;

/** The name as a textbook prints it: `REQUEST` for `ricart-agrawala.request`. A user's program keeps its own spelling. */
export const messageNameOf = (name: string): string =>
  programName.test(name) ? displayNameOf(name) : name.slice(name.indexOf('.') + 1).toUpperCase();

/** The family of algorithms that a program's message belongs to, or `undefined` for a built-in message. */
export function programFamilyOf(name: string): 'clock' | 'election' | 'lock' | undefined {
  const part = parseProgramName(name)?.part;
  return part === 'mutex' ? 'lock' : part;
}

/**
 * Whether the message filter of a link fault selects a full name. A program's kind selects all its types, and types
 * match in any letter case.
 */
export function selectsMessage(filter: string, name: string): boolean {
  if (filter === name) return true;
  const parsed = parseProgramName(name);
  return parsed !== undefined && (filter === parsed.kind || filter.toLowerCase() === name.toLowerCase());
}

/** Returns the name under which to count a message. `counted` lists the names that already have a count. */
export function countedNameOf(name: string, counted: Iterable<string>): string {
  const parsed = parseProgramName(name);
  if (parsed?.type === undefined) return name;
  const types = [...counted].filter((other) => parseProgramName(other)?.type !== undefined);
  return types.length < maxCountedTypes || types.includes(name) ? name : parsed.kind;
}
