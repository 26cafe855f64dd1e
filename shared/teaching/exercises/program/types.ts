import type { NodeId } from '../../../core/protocol.ts';
import type { Duration } from '../../../core/time.ts';
import type { Workload } from '../../../runtime/program/protocol.ts';
import type { Scenario } from '../../../scenarios/scenario.ts';
import type { AssignmentName } from '../../assignments/types.ts';
import type { ExerciseName } from '../index.ts';
import type { ElectionQuestion } from '../reader/election.ts';
import type { Lane, Task } from '../types.ts';
import type { TimeStyle } from '../units.ts';

export interface ProgramTask {
  readonly exercise: ExerciseName;
  readonly remarks: Task['remarks'];
  /** The assignment that the program is checked against. */
  readonly assignment: AssignmentName;
  readonly workload: Workload;
  readonly given: Task['given'];
  readonly scenario: Scenario;
  /** If so, the program's messages take other times than those of the worked answer. */
  readonly hasRandomDelays: boolean;
  readonly lanes: readonly Lane[];
  /** When the exercise begins. The steps before it only start the nodes. */
  readonly from: Duration;
  /** Only in the clock exercises. */
  readonly clocks?: ClockGoal;
  /** The program's timers take this many times as long as it asks for. Default: 1. */
  readonly slowdown?: number;
  /** Only in a question on Cristian's algorithm that gives its times. */
  readonly exchanges?: readonly ClientExchange[];
  /** Only in the elections. */
  readonly election?: ElectionQuestion;
  /** Sentences on where the run differs from the question. */
  readonly notes?: readonly string[];
  /** If set, clocks that miss their goal are correct, and these sentences say why. */
  readonly acceptance?: readonly string[];
}

export interface ClientExchange {
  readonly client: NodeId;
  readonly delay: Scenario['delay'];
  /** When this client asks, its clock and the server's are this far ahead of their offsets in the scenario. */
  readonly shiftUs: number;
}

export interface ClockGoal extends TimeStyle {
  /** What every clock should show at the start of the run, once it is corrected. */
  readonly targetUs: number;
  /** Names the target, as in `the server's time`. */
  readonly target: string;
}

/** What differs from one exercise to another. */
export type AdaptedTask = Omit<ProgramTask, 'exercise' | 'remarks' | 'hasRandomDelays'>;
