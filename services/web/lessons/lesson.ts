/**
 * Types and helpers for lessons. A lesson is a list of steps. A step either asks for a prediction, or describes something that happens in the
 * cluster. Results are not scripted: names, times, numbers and answers come from the history.
 */
import type { AssignmentName } from '../../../shared/assignments/types.ts';
import type { Purpose } from '../../../shared/model/descriptor.ts';
import type { ConsoleEvent, SetupView, StateView } from '../../console/protocol/live-frames.ts';
import type { OperatorCommand } from '../control/commands.ts';
import type { Message } from '../history/messages.ts';
import type { TimedState } from '../history/snapshots.ts';
import type { Highlights } from '../playback/focus.ts';
import type { Experiment } from '../simulation/experiment/experiment.ts';
import type { Store } from '../state/store.ts';
import { findAlgorithm, purposeOf, senderOf } from '../text/algorithms.ts';
import { nameWithId } from '../text/nodes.ts';

export interface LessonNode {
  readonly id: number;
  readonly name: string;
  /** The name for sentences. That of a member includes its id. */
  readonly label: string;
}

/** The nodes that a lesson refers to. They are chosen at its start and do not change. */
export interface Roles {
  readonly leader: LessonNode;
  /** `second` is the running member with the highest id apart from the leader. `lowest` is the running member with the lowest id. */
  readonly second: LessonNode;
  readonly lowest: LessonNode;
  readonly members: readonly LessonNode[];
  /** The devices and the ledger. */
  readonly others: readonly LessonNode[];
  readonly setup: SetupView;
  /** Finds any node by its id or its name. */
  readonly node: (idOrName: unknown) => LessonNode;
}

export interface StepContext extends Roles {
  /** The events and the messages since the lesson last sent commands, in order of true time. */
  readonly events: readonly ConsoleEvent[];
  readonly messages: readonly Message[];
  /** The snapshots since the previous step. */
  readonly states: readonly TimedState[];
}

export interface StepResult {
  /** Playback pauses at this true time, in microseconds. */
  readonly atUs: number;
  /** The start of what the step is about. Default: the previous step, or this step's commands. */
  readonly fromUs?: number | undefined;
  readonly text: string;
  /** The correct option of the last question, if this step reveals it. */
  readonly answer?: string;
  readonly highlights?: Highlights;
}

export interface QuestionStep {
  readonly ask: (roles: Roles) => { readonly text: string; readonly options: readonly string[] };
}

export interface EventStep {
  /** Describes the expected event. It is shown while the lesson waits, so it must not give an answer away. */
  readonly preview: (roles: Roles) => string;
  /** Omitted if the step follows from earlier commands. */
  readonly commands?: (roles: Roles) => readonly OperatorCommand[];
  /** Returns `undefined` until the expected event has happened. */
  readonly findResult: (context: StepContext) => StepResult | undefined;
}

export interface Lesson {
  /** The name in the URL, and of the sheet in docs/guide. */
  readonly name: string;
  readonly title: string;
  readonly minutes: number;
  readonly topic: 'clock' | 'election' | 'lock';
  /** The node whose error bound the Clocks view charts. Default: the lowest member. */
  readonly selects?: string;
  /** The assignment in which the student writes the lesson's algorithm. */
  readonly assignment: AssignmentName;
  /** The cluster that is simulated in a browser tab, and the true time at which the lesson starts there. */
  readonly experiment: Experiment;
  readonly startUs: number;
  /** The lesson is about whichever algorithm of this kind is running, so a simulation keeps the user's choice. */
  readonly keeps?: 'election' | 'mutex';
  /** Returns what the lesson needs and this live cluster lacks, or `undefined` if the cluster is suitable. */
  readonly needs?: (state: StateView) => string | undefined;
  readonly steps: readonly (QuestionStep | EventStep)[];
}

/** The cluster on which a lesson runs. All times are microseconds of true time. */
export interface LessonCluster {
  startUs(): number;
  /** The history is complete up to this time. It is `undefined` while a simulation is being computed. */
  knownUs(): number | undefined;
  /** Sends commands, and returns a time before their effect. `afterUs` is the time of the previous step. */
  send(commands: readonly OperatorCommand[], afterUs: number): number;
  close(): void;
}

/** Returns `undefined` if there is no leader. */
export function assignRoles({ nodes, leader, setup }: StateView): Roles | undefined {
  const all = nodes.map((view) => ({ ...view, label: view.role === 'member' ? nameWithId(view) : view.name }));
  const node = (key: unknown): LessonNode => all.find(({ id, name }) => id === key || name === key) ?? { id: -1, name: `${key}`, label: `${key}` };
  const members = all.filter(({ role, up }) => role === 'member' && up);
  const [lowest] = members;
  if (leader === null || setup === null || lowest === undefined) return undefined;
  const second = members.findLast(({ name }) => name !== leader) ?? lowest;
  return { leader: node(leader), second, lowest, members, others: all.filter(({ role }) => role !== 'member'), setup, node };
}

/** Returns the reason why a lesson cannot run on a live cluster in this state, or `undefined` if it can. */
export function obstacleOf({ needs }: Lesson, state: StateView): string | undefined {
  const running = state.nodes.filter(({ role, up }) => role === 'member' && up).length;
  return needs?.(state) ?? (running < 3 ? 'three running members' : state.leader === null ? 'a leader' : undefined);
}

/** `sinceUs` is the time of the last commands, `afterUs` that of the previous step. The history is complete up to `untilUs`. */
export function contextOf(store: Store, roles: Roles, sinceUs: number, afterUs: number, untilUs: number): StepContext {
  const fromUs = Math.max(sinceUs, afterUs);
  return {
    ...roles,
    events: store.events.between(sinceUs, untilUs),
    messages: store.messages.between(sinceUs, untilUs).filter(({ sentUs }) => sentUs >= sinceUs),
    states: store.snapshots.between(fromUs, untilUs).filter(({ atUs }) => atUs >= fromUs && atUs <= untilUs),
  };
}

/** Returns the first event of a kind that satisfies `matches`, optionally only on one node. */
export const findEvent = (
  { events }: StepContext,
  kind: string,
  on?: LessonNode,
  matches: (event: ConsoleEvent) => boolean = () => true,
): ConsoleEvent | undefined => events.find((event) => event.kind === kind && (on === undefined || event.node === on.id) && matches(event));

/** Returns the first event in which a node other than `except` becomes the leader. */
export const findWin = (context: StepContext, except?: LessonNode): ConsoleEvent | undefined =>
  findEvent(context, 'election.elected', undefined, (e) => e.leader === e.node && e.node !== except?.id);

export const findState = ({ states }: StepContext, matches: (state: StateView, atUs: number) => boolean): TimedState | undefined =>
  states.find(({ state, atUs }) => matches(state, atUs));

/** Returns the delivered messages of an algorithm, optionally only those with one purpose. */
export const deliveredOf = ({ messages }: StepContext, algorithm: string, purpose?: Purpose): readonly Message[] =>
  messages.filter(
    ({ kind, outcome }) =>
      outcome === 'received' && senderOf(kind) === findAlgorithm(algorithm) && (purpose === undefined || purposeOf(kind) === purpose),
  );

type Description = string | Omit<StepResult, 'atUs'>;

/**
 * The result of an event or a snapshot, or `undefined` if it was not found. Playback pauses `lingerUs` later, so that the diagram shows the event's
 * mark whole.
 */
export function resultAt<Found extends ConsoleEvent | TimedState>(
  found: Found | undefined,
  describe: (found: Found) => Description,
  lingerUs = 2_000,
): StepResult | undefined {
  if (found === undefined) return undefined;
  const description = describe(found);
  const atUs = ('trueUs' in found ? found.trueUs : found.atUs) + lingerUs;
  return typeof description === 'string' ? { atUs, text: description } : { atUs, ...description };
}

/** Creates a step that describes the current state and waits for nothing. */
export const introduction = (describe: (roles: Roles, state: StateView) => string): EventStep => ({
  preview: () => 'The lesson is starting.',
  findResult: (context) => resultAt(context.states[0], ({ state }) => describe(context, state), 0),
});

export const labelsOf = (nodes: readonly LessonNode[]): string => new Intl.ListFormat('en-GB').format(nodes.map(({ label }) => label));

export const termNumber = (event: ConsoleEvent): number => (event.term as { readonly number: number }).number;
