/** Writes the ids of processes as the question does. */
import type { NodeId } from '../../core/protocol.ts';

export interface Processes {
  readonly ids: readonly NodeId[];
  /** If so, the ids 1 to 26 are called A to Z. */
  readonly areLetters: boolean;
}

export type Namer = (id: number) => string;

export const processNamer = ({ areLetters }: Pick<Processes, 'areLetters'>): Namer =>
  areLetters ? (id) => String.fromCodePoint(64 + id) : String;

/** An id in a `result` stays a number, unless it is a letter. */
export const idToJson = (processes: Processes, id: NodeId): string | number =>
  processes.areLetters ? processNamer(processes)(id) : id;

export const ascending = (ids: readonly NodeId[]): readonly NodeId[] => ids.toSorted((a, b) => a - b);

export const isRange = (ids: readonly number[]): boolean => ids.every((id, i) => id === (ids[0] ?? 0) + i);

/** The text that is read as these processes. */
export function formatNodes(processes: Processes): string {
  const names = processes.ids.map(processNamer(processes));
  if (!isRange(processes.ids)) return names.join();
  return names[0] === '1' ? `${names.length}` : `${names[0]}-${names.at(-1)}`;
}

/** `0 to 7` or `3, 5, 0`. */
export function describeIds(processes: Processes): string {
  const names = processes.ids.map(processNamer(processes));
  return isRange(processes.ids) ? `${names[0]} to ${names.at(-1)}` : names.join(', ');
}
