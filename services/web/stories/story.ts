/**
 * A story is told at the cluster that runs, station by station: what is asked of the class, what is then done, and what came of it. Nothing
 * that is said of an outcome is written down beforehand: names, times and numbers are read off the history.
 */
import type { ConsoleEvent, SetupView, StateView } from '../../console/protocol/live-frames.ts';
import type { Question } from '../analysis/questions.ts';
import type { Deed } from '../control/deeds.ts';
import type { View } from '../state/place.ts';

/** Who plays which part, from the beginning of a story to its end. */
export interface Cast {
  readonly leader: string;
  /** The highest of the other members, and the lowest of all. */
  readonly second: string;
  readonly lowest: string;
  readonly members: readonly string[];
  /** Everybody else: devices and the ledger. */
  readonly others: readonly string[];
  readonly setup: SetupView;
}

/** What there is to see since the last thing that was done for the story. */
export interface Seen {
  readonly cast: Cast;
  readonly now: StateView;
  readonly nowUs: number;
  /** In the order of true time. */
  readonly told: readonly ConsoleEvent[];
  readonly nameOf: (id: unknown) => string;
}

export interface Reached {
  /** In microseconds of true time. */
  readonly atUs: number;
  readonly says: string;
}

export interface Station {
  /** What is to come, for those who wait for it. */
  readonly ahead: (cast: Cast) => string;
  readonly question?: Question;
  /** What has to be done; nothing where it follows from what was done before. */
  readonly deeds?: (cast: Cast, now: StateView) => readonly Deed[];
  /** Nothing until it has happened. */
  readonly reached: (seen: Seen) => Reached | undefined;
}

export interface Story {
  /** As in the address. */
  readonly name: string;
  readonly title: string;
  /** About how long it takes to tell. */
  readonly minutes: number;
  /** Where it is seen best. */
  readonly view: View;
  /** Why it cannot be told at this cluster, if it cannot. */
  readonly unfit?: (now: StateView) => string | undefined;
  readonly stations: readonly Station[];
}

/** Nothing while nobody leads, or nobody else could. */
export function castOf({ nodes, leader, setup }: StateView): Cast | undefined {
  const members = nodes.filter(({ role, up }) => role === 'member' && up).map(({ name }) => name);
  const [lowest, second] = [members[0], members.findLast((name) => name !== leader)];
  if (leader === null || setup === null || lowest === undefined || second === undefined) return undefined;
  return { leader, second, lowest, members, others: nodes.filter(({ role }) => role !== 'member').map(({ name }) => name), setup };
}

/** The first event of a kind, of a node where one is named. */
export function first(
  { told, nameOf }: Seen,
  kind: string,
  of?: string,
  is: (event: ConsoleEvent) => boolean = () => true,
): ConsoleEvent | undefined {
  return told.find((event) => event.kind === kind && (of === undefined || nameOf(event.node) === of) && is(event));
}

export const at = (event: ConsoleEvent | undefined, says: (event: ConsoleEvent) => string): Reached | undefined =>
  event && { atUs: event.trueUs, says: says(event) };

/** As things are, without anything that has to happen. */
export const asItIs = (ahead: string, says: (seen: Seen) => string): Station => ({
  ahead: () => ahead,
  reached: (seen) => ({ atUs: seen.nowUs, says: says(seen) }),
});

export const termNumber = (event: ConsoleEvent): number => (event.term as { readonly number: number }).number;
