/**
 * Types and helpers for lessons. A lesson is a list of parts. A part lets something happen in a simulated cluster, such
 * as an election, and then explains it in steps of one rule each. Only the rules are scripted: names, numbers, pictures
 * and answers come from the history.
 */

import type { Purpose } from '../../../shared/core/descriptor.ts';
import { formatAll } from '../../../shared/core/text/plural.ts';
import type { Decision, Election } from '../../../shared/monitor/facts/episodes.ts';
import type { ConsoleEvent, ConsoleEventOf, SetupView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { correctionOf } from '../../../shared/monitor/journal/corrections.ts';
import { findAlgorithm, purposeOf, senderOf } from '../../../shared/monitor/sentences/algorithms.ts';
import { formatterFor } from '../../../shared/monitor/sentences/arithmetic.ts';
import { explainCorrection } from '../../../shared/monitor/steps/clocks/explain.ts';
import { assignHues, ledgerHue } from '../../../shared/monitor/steps/hues.ts';
import type { LessonNode, Picture } from '../../../shared/monitor/steps/pictures.ts';
import type { NodeLabels } from '../../../shared/monitor/steps/story.ts';
import type { AssignmentName, exampleNames } from '../../../shared/teaching/assignments/types.ts';
import type { OperatorCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import type { TimedState } from '../data/history/snapshots.ts';
import type { Experiment } from '../data/simulation/experiment/experiment.ts';
import type { Store } from '../data/state/store.ts';
import { nameWithId } from '../text/nodes.ts';

/** The nodes that a lesson refers to. They are chosen at its start and do not change. */
export interface Roles {
  readonly leader: LessonNode;
  /** The running members with the highest and the lowest id, apart from the leader. */
  readonly second: LessonNode;
  readonly lowest: LessonNode;
  readonly members: readonly LessonNode[];
  readonly nodeLabels: NodeLabels;
  readonly setup: SetupView;
  /** Finds any node by its id or its name. Throws if there is none, because that is a mistake in the lesson. */
  readonly node: (idOrName: unknown) => LessonNode;
}

/** The history since `sinceUs`, when the lesson last sent commands. All times are microseconds of true time. */
export interface Context extends Roles {
  readonly sinceUs: number;
  /** The state before those commands. */
  readonly before: StateView | undefined;
  readonly events: readonly ConsoleEvent[];
  readonly messages: readonly Message[];
  readonly states: readonly TimedState[];
  readonly elections: readonly Election[];
}

/** One screen of a lesson. */
export interface LessonStep {
  /** The rule of the algorithm that this step teaches. It holds in every run. */
  readonly rule?: string;
  /** What happened in this run, or a question. */
  readonly text: string;
  /** A step without a picture keeps the previous one. */
  readonly picture?: Picture;
  /** The comparison or calculation that the rule makes. */
  readonly working?: readonly string[];
  /** Makes the step a question. Its answer must follow from its own rule and text, and from the steps before it. */
  readonly options?: readonly string[];
  /** The correct option of the last question, if this step reveals it. */
  readonly answer?: string;
}

/** The steps about something that has happened, and the time at which it ended. */
export interface Explanation {
  readonly atUs: number;
  readonly steps: readonly LessonStep[];
}

export interface Part {
  /** Omitted if the part follows from earlier commands. */
  readonly commands?: (roles: Roles) => readonly OperatorCommand[];
  /** The number of steps that `explain` returns. */
  readonly stepCount: number;
  /** Returns `undefined` if the history lacks the expected events. */
  readonly explain: (context: Context) => Explanation | undefined;
}

export interface Lesson {
  /** The name in the URL. */
  readonly name: string;
  readonly title: string;
  /** What the lesson teaches, for the list. It must not give an answer away. */
  readonly summary: string;
  readonly minutes: number;
  readonly topic: 'clock' | 'election' | 'lock';
  /** The assignment in which the student writes the lesson's algorithm. */
  readonly assignment: AssignmentName | (typeof exampleNames)[number];
  /** The cluster that is simulated in a browser tab, and the true time at which the lesson starts there. */
  readonly experiment: Experiment;
  readonly startUs: number;
  /** The lesson is about whichever algorithm of this kind is running, so a simulation keeps the user's choice. */
  readonly keeps?: 'election';
  readonly parts: readonly Part[];
}

/** Returns `undefined` if there is no leader. */
export function assignRoles({ nodes, leader, setup }: StateView): Roles | undefined {
  const hues = new Map(assignHues(nodes).map(({ id, hue }) => [id, hue]));
  const all = nodes.map(({ id, name, role, up }) => ({
    id,
    name,
    role,
    up,
    label: role === 'member' ? nameWithId({ id, name }) : name,
    hue: hues.get(id) ?? ledgerHue,
  }));
  function node(key: unknown): LessonNode {
    const found = all.find(({ id, name }) => id === key || name === key);
    if (found === undefined) throw new Error(`the lesson's cluster has no node ${key}`);
    return found;
  }
  const members = all.filter(({ role, up }) => role === 'member' && up);
  if (leader === null || setup === null) return undefined;
  const followers = members.filter(({ name }) => name !== leader);
  const lowest = followers[0] ?? node(leader);
  const second = followers.at(-1) ?? node(leader);
  return {
    leader: node(leader),
    second,
    lowest,
    members,
    nodeLabels: { nodes: all, nameOf: (id) => node(id).name },
    setup,
    node,
  };
}

/** Explains a part from the run since `sinceUs`. */
export const explainPart = (
  part: Part,
  { events, messages, snapshots, journal }: Store,
  roles: Roles,
  sinceUs: number,
  untilUs: number,
): Explanation | undefined =>
  part.explain({
    ...roles,
    sinceUs,
    before: snapshots.at(Math.max(0, sinceUs - 1))?.state,
    events: events.between(sinceUs, untilUs),
    messages: messages.between(sinceUs, untilUs).filter(({ sentUs }) => sentUs >= sinceUs),
    states: snapshots.between(sinceUs, untilUs).filter(({ atUs }) => atUs >= sinceUs && atUs <= untilUs),
    elections: journal.episodes
      .filter((one) => one.kind === 'election')
      .filter(({ fromUs }) => fromUs >= sinceUs && fromUs <= untilUs),
  });

/** Creates a part that waits for nothing. */
export const immediately = (stepCount: number, describe: (context: Context) => readonly LessonStep[]): Part => ({
  stepCount,
  explain: (context) => ({ atUs: context.sinceUs, steps: describe(context) }),
});

/** Returns the first event of a kind that satisfies `matches`, optionally only on one node. */
export const findEvent = <K extends ConsoleEvent['kind']>(
  { events }: Context,
  kind: K,
  on?: LessonNode,
  matches: (event: ConsoleEventOf<K>) => boolean = () => true,
): ConsoleEventOf<K> | undefined =>
  events
    .filter((event): event is ConsoleEventOf<K> => event.kind === kind && (on === undefined || event.node === on.id))
    .find(matches);

export const findState = (
  { states }: Context,
  matches: (state: StateView, atUs: number) => boolean,
): TimedState | undefined => states.find(({ state, atUs }) => matches(state, atUs));

/** Returns the messages of an algorithm, optionally only those with one purpose. */
export const messagesOf = ({ messages }: Context, algorithm: string | null, purpose?: Purpose): readonly Message[] =>
  messages.filter(
    ({ kind }) =>
      senderOf(kind) !== undefined &&
      senderOf(kind) === findAlgorithm(algorithm) &&
      (purpose ?? purposeOf(kind)) === purposeOf(kind),
  );

/** Every clock has made its adjustment this long after a decision. */
const answerUs = 100_000;

/** The pictures and calculations that Step through has for a correction of clocks, one item for each of its steps. */
export function figuresOf(
  { events, messages, states, nodeLabels }: Context,
  decision: Decision,
): readonly Pick<LessonStep, 'picture' | 'working'>[] {
  const untilUs = decision.event.trueUs + answerUs;
  const limits = (states.at(-1) as TimedState).state.clockLimits;
  const correction = correctionOf(decision, { events, messages, absences: [], frozen: [], limits, untilUs });
  return explainCorrection(correction, nodeLabels).story.steps.map(({ picture, working = [] }) => ({
    picture,
    working,
  }));
}

export const isDelivered = ({ outcome }: Pick<Message, 'outcome'>): boolean => outcome === 'received';

export const labelsOf = (nodes: readonly LessonNode[]): string => formatAll(nodes.map(({ label }) => label));

/** `inMs` writes a term of a calculation, without the unit: `8`, `−0.25`. */
export const { number: inMs, ms: formatMs, signed: formatOffset } = formatterFor(1);
/** Rounds to whole milliseconds, for a timeout. */
export const formatWait = formatterFor(1_000).ms;
