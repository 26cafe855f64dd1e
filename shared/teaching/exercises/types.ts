/**
 * An exercise turns the student's numbers into a scenario, and the run of that scenario into an answer. A calculation is
 * an exercise that needs no run, because its input already has every time and message.
 */

import type { NodeId, Protocol } from '../../core/protocol.ts';
import type { StepDiagram } from '../../diagrams/types.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { Node } from '../../runtime/node/node.ts';
import type { Run, Scenario } from '../../scenarios/scenario.ts';
import type { AnyExerciseName, Input } from './fields.ts';
import type { WorkingBlock } from './format.ts';
import type { Mistake } from './sentences/mistakes.ts';
import type { Readings } from './sentences/readings.ts';
import type { Remark } from './sentences/remarks.ts';

export interface ExerciseDescription {
  readonly name: AnyExerciseName;
  readonly title: string;
  /** The values of the flag `algorithm`, if the exercise has it. */
  readonly algorithms?: readonly string[];
  /** An input with other numbers than the lab sheet's. */
  readonly example: Input;
  /** A remark on the point in which descriptions of the algorithm differ most. It must be true for every input. */
  readonly difference: string;
  /** The assignment of `lockstep new` in which a student writes the algorithm, if there is one. */
  readonly assignment?: string;
}

export interface Calculation extends ExerciseDescription {
  /** Throws an `InputError` for an invalid input. */
  solve(input: Input): Solution;
}

/** The input of an exercise and its answer. */
export interface Solution extends Pick<Task, 'input' | 'remarks' | 'readings' | 'given'>, Omit<Answer, 'diagram'> {
  /** A question without events has none. */
  readonly diagram: AnyDiagram | undefined;
}

export interface Exercise extends ExerciseDescription {
  /**
   * `isRealTime` is true for real nodes, which need more time than simulated ones and accept fewer inputs. Throws an
   * `InputError` for an invalid input.
   */
  prepare(input: Input, isRealTime: boolean): Task;
}

export interface Task {
  /** The input with every default filled in. */
  readonly input: Input;
  /** What the reader assumed, and how it read a doubtful value. */
  readonly remarks: readonly Remark[];
  /** What each list holds. A reading applies only to a field that was given or assumed. */
  readonly readings: Readings;
  /** The input in words: pairs of a label and a value. */
  readonly given: readonly (readonly [string, string])[];
  readonly scenario: Scenario;
  /** Gives each node of the simulator an input that a scenario cannot state. */
  readonly adaptProtocol?: (protocol: Protocol<Node>) => Protocol<Node>;
  /** Set if a student's own program cannot be given this input. */
  readonly programError?: Mistake | undefined;
  /** Returns `undefined` if the run ended before the algorithm did. */
  answer(run: Run): Answer | undefined;
}

/** Every value comes from the history of the run. */
export interface Answer {
  /** The result in a few sentences, the most important first. */
  readonly summary: readonly string[];
  /** The output in the lab sheet's wording. */
  readonly lines: readonly string[];
  /** The same in correct spelling, and with a date only if the student typed one. Without it, `lines` needs no change. */
  readonly workedLines?: readonly string[];
  /** The worked arithmetic, for a fixed-width font. */
  readonly working: readonly string[];
  /** The same lines, for a page. */
  readonly blocks: readonly WorkingBlock[];
  /** The figures of `working`, for programs. Times are in microseconds. */
  readonly result: Readonly<Record<string, unknown>>;
  readonly diagram: Diagram;
}

export type AnyDiagram = Diagram | ({ readonly kind: 'steps' } & StepDiagram) | SkewChart;

/** What the space-time diagram of a run shows. */
export interface Diagram {
  readonly kind: 'run';
  readonly lanes: readonly Lane[];
  /** The events whose messages are drawn. */
  readonly events: readonly HistoryEvent[];
  /** The text on a message's arrow. Default: the name of its kind. */
  readonly labelOf?: (message: Message, from: NodeId, to: NodeId) => string | undefined;
  readonly marks: readonly Mark[];
  /** Set if the times of the run are not those of the question. */
  readonly hidesTimeAxis?: boolean;
  /** Set if the labels are the values of the question. Each arrow then keeps its own, and the lanes make room. */
  readonly showsEveryLabel?: boolean;
  /** Set if many nodes send at once. The messages are then drawn one group after another, if those fit on the page. */
  readonly prefersGroups?: boolean;
}

/** The skew between two clocks, which grows until each synchronisation. */
export interface SkewChart {
  readonly kind: 'skew';
  /** The skew just after a synchronisation, as a share of the largest. */
  readonly lowShare: number;
  readonly labels: { readonly low: string; readonly high: string; readonly interval: string };
}

export type Message = Extract<HistoryEvent, { kind: 'message.sent' }>['message'];

export interface Lane {
  readonly id: NodeId;
  readonly name: string;
  /** A word for the node's role in the exercise, such as `initiator`. */
  readonly note?: string | undefined;
  readonly isDown?: boolean;
  /** When a node that runs at first crashes, and when a crashed node recovers, in true time. */
  readonly crashesUs?: number | undefined;
  readonly recoversUs?: number | undefined;
}

/** A labelled instant or interval on a lane (a node's horizontal line), in true time. */
export interface Mark {
  readonly node: NodeId;
  readonly text: string;
  readonly fromUs: number;
  readonly untilUs?: number;
}
