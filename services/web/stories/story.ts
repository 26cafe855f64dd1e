/**
 * Types and helpers for stories. A story is a step-by-step demonstration on the running cluster. A step may ask the class a question and send
 * commands, and then describes the result. Results are not scripted: names, times and numbers come from the history.
 */
import type { ConsoleEvent, SetupView, StateView } from '../../console/protocol/live-frames.ts';
import type { Question } from '../analysis/questions.ts';
import type { Deed } from '../control/deeds.ts';
import type { View } from '../state/place.ts';

/** The nodes that the story refers to. They are chosen at its start and do not change. */
export interface Cast {
  readonly leader: string;
  /** `second` is the running member with the highest id apart from the leader. `lowest` is the one with the lowest id. */
  readonly second: string;
  readonly lowest: string;
  readonly members: readonly string[];
  /** The devices and the ledger. */
  readonly others: readonly string[];
  readonly setup: SetupView;
}

/** The current snapshot, and the events since the story last sent commands. */
export interface Seen {
  readonly roles: Cast;
  readonly now: StateView;
  readonly nowUs: number;
  /** Sorted by true time. */
  readonly events: readonly ConsoleEvent[];
  readonly nameOf: (id: unknown) => string;
}

export interface Reached {
  /** In microseconds of true time. */
  readonly atUs: number;
  readonly text: string;
}

export interface Station {
  /** Describes the expected event. It is shown while the story waits. */
  readonly preview: (roles: Cast) => string;
  readonly question?: Question;
  /** The commands to send. Omitted if the step follows from earlier commands. */
  readonly commands?: (roles: Cast, now: StateView) => readonly Deed[];
  /** Returns `undefined` until the expected event has happened. */
  readonly findResult: (context: Seen) => Reached | undefined;
}

export interface Story {
  /** The name used in the URL. */
  readonly name: string;
  readonly title: string;
  /** The approximate duration. */
  readonly minutes: number;
  /** The view that the story opens. */
  readonly view: View;
  /** Returns the reason why the story cannot run on this cluster, or `undefined` if it can. */
  readonly whyUnavailable?: (now: StateView) => string | undefined;
  readonly steps: readonly Station[];
}

/** Returns `undefined` if there is no leader, or no other running member. */
export function castOf({ nodes, leader, setup }: StateView): Cast | undefined {
  const members = nodes.filter(({ role, up }) => role === 'member' && up).map(({ name }) => name);
  const [lowest, second] = [members[0], members.findLast((name) => name !== leader)];
  if (leader === null || setup === null || lowest === undefined || second === undefined) return undefined;
  return { leader, second, lowest, members, others: nodes.filter(({ role }) => role !== 'member').map(({ name }) => name), setup };
}

/** Returns the first event of a kind that satisfies `matches`, optionally only on the node `nodeName`. */
export function first(
  { events, nameOf }: Seen,
  kind: string,
  nodeName?: string,
  matches: (event: ConsoleEvent) => boolean = () => true,
): ConsoleEvent | undefined {
  return events.find((event) => event.kind === kind && (nodeName === undefined || nameOf(event.node) === nodeName) && matches(event));
}

export const at = (event: ConsoleEvent | undefined, describe: (event: ConsoleEvent) => string): Reached | undefined =>
  event && { atUs: event.trueUs, text: describe(event) };

/** Creates a step that describes the current state and waits for nothing. */
export const asItIs = (preview: string, describe: (context: Seen) => string): Station => ({
  preview: () => preview,
  findResult: (context) => ({ atUs: context.nowUs, text: describe(context) }),
});

export const termNumber = (event: ConsoleEvent): number => (event.term as { readonly number: number }).number;
