/**
 * Types and helpers for stories. A story is a step-by-step demonstration on the running cluster. A step may ask the class a question and send
 * commands, and then describes the result. Results are not scripted: names, times and numbers come from the history.
 */
import type { ConsoleEvent, SetupView, StateView } from '../../console/protocol/live-frames.ts';
import type { Question } from '../analysis/questions.ts';
import type { OperatorCommand } from '../control/commands.ts';
import type { View } from '../state/url-state.ts';

/** The nodes that the story refers to. They are chosen at its start and do not change. */
export interface StoryRoles {
  readonly leader: string;
  /** `second` is the running member with the highest id apart from the leader. `lowest` is the running member with the lowest id. */
  readonly second: string;
  readonly lowest: string;
  readonly members: readonly string[];
  /** The devices and the ledger. */
  readonly others: readonly string[];
  readonly setup: SetupView;
}

/** The current snapshot, and the events since the story last sent commands. */
export interface StepContext {
  readonly roles: StoryRoles;
  readonly now: StateView;
  readonly nowUs: number;
  /** Sorted by true time. */
  readonly events: readonly ConsoleEvent[];
  readonly nameOf: (id: unknown) => string;
}

export interface StepResult {
  /** In microseconds of true time. */
  readonly atUs: number;
  readonly text: string;
}

export interface StoryStep {
  /** Describes the expected event. It is shown while the story waits. */
  readonly preview: (roles: StoryRoles) => string;
  readonly question?: Question;
  /** The commands to send. Omitted if the step follows from earlier commands. */
  readonly commands?: (roles: StoryRoles, now: StateView) => readonly OperatorCommand[];
  /** Returns `undefined` until the expected event has happened. */
  readonly findResult: (context: StepContext) => StepResult | undefined;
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
  readonly steps: readonly StoryStep[];
}

/** Returns `undefined` if there is no leader, or no other running member. */
export function assignRoles({ nodes, leader, setup }: StateView): StoryRoles | undefined {
  const members = nodes.filter(({ role, up }) => role === 'member' && up).map(({ name }) => name);
  const [lowest, second] = [members[0], members.findLast((name) => name !== leader)];
  if (leader === null || setup === null || lowest === undefined || second === undefined) return undefined;
  return { leader, second, lowest, members, others: nodes.filter(({ role }) => role !== 'member').map(({ name }) => name), setup };
}

/** Returns the first event of a kind that satisfies `matches`, optionally only on the node `nodeName`. */
export function findFirstEvent(
  { events, nameOf }: StepContext,
  kind: string,
  nodeName?: string,
  matches: (event: ConsoleEvent) => boolean = () => true,
): ConsoleEvent | undefined {
  return events.find((event) => event.kind === kind && (nodeName === undefined || nameOf(event.node) === nodeName) && matches(event));
}

export const resultAt = (event: ConsoleEvent | undefined, describe: (event: ConsoleEvent) => string): StepResult | undefined =>
  event && { atUs: event.trueUs, text: describe(event) };

/** Creates a step that describes the current state and waits for nothing. */
export const immediateStep = (preview: string, describe: (context: StepContext) => string): StoryStep => ({
  preview: () => preview,
  findResult: (context) => ({ atUs: context.nowUs, text: describe(context) }),
});

export const termNumber = (event: ConsoleEvent): number => (event.term as { readonly number: number }).number;
