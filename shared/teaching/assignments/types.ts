/**
 * Assignments, and the results of checking a program against one. The results are plain data, so that they can be
 * posted between workers.
 */

import type { Duration, TrueTime } from '../../core/time.ts';
import type { Exchange, Workload } from '../../runtime/program/protocol.ts';
import type { Run, Scenario } from '../../scenarios/scenario.ts';
import type { ProgramRun } from '../../simulation/simulator/run-program.ts';
import type { AssignmentInvariant, RuleName } from './invariants.ts';

/** The built-in assignments. */
export const assignmentNames = [
  'cristian',
  'berkeley',
  'bully',
  'ring',
  'ricart-agrawala',
  'lamport-clock',
  'vector-clock',
  'clock',
  'election',
  'mutex',
] as const;
export type AssignmentName = (typeof assignmentNames)[number];

/** The folders in `services/starter/examples/`. */
export const exampleNames = ['majority-election', 'token-ring', 'chang-roberts'] as const;

export interface Assignment {
  readonly name: string;
  /** The task in one sentence. */
  readonly description: string;
  readonly workload: Workload;
  readonly winner?: Winner | undefined;
  /** The task as Markdown, without the tables of stages and rules, and the reference of the library. */
  readonly task?: string | undefined;
  /** At most one for each language, which the extension of its name gives. */
  readonly skeletons: readonly { readonly name: string; readonly text: string }[];
  readonly stages: readonly Stage[];
  /** What a hidden stage requires, and some visible stage does not. The instructions state it. */
  readonly hiddenRules: readonly Requirement[];
}

export type Requirement = RuleName | MessageLimit;

/** Which running node must win an election. */
export type Winner = 'highest' | 'lowest' | 'any';

export interface Stage {
  readonly name: string;
  /** What happens in the stage, in one sentence. */
  readonly description: string;
  /** The default number of seeds. */
  readonly seeds: number;
  readonly points: number;
  /** A hidden stage is not in the students' copy, and their reports show only its points. */
  readonly isHidden: boolean;
  readonly rules: StageRules;
}

/** What a stage plays and checks. */
export interface StageRules {
  readonly workload: Workload;
  readonly winner: Winner;
  /** The name of a built-in stage, such as `bully/start`, or a scenario. */
  readonly source: string | ScenarioTemplate;
  /** For a built-in stage, these are checked in addition to its own invariants. */
  readonly invariants: readonly AssignmentInvariant[];
  readonly messages: MessageLimit | undefined;
}

/** The contents of a scenario file, in which `$name` stands for a variable, and what each seed draws. */
export interface ScenarioTemplate {
  readonly fields: Readonly<Record<string, unknown>>;
  readonly nodes?: Range | undefined;
  /** Drawn for each node. */
  readonly delay?: Range | undefined;
  readonly offset?: Range | undefined;
  readonly drift?: Range | undefined;
  readonly variables: Readonly<Record<string, Variable>>;
}

/** Whole numbers of the unit, including both ends. */
export interface Range {
  readonly min: number;
  readonly max: number;
  readonly unit: '' | 'us' | '%' | 'ppm';
}

/** `leader` and `follower` are chosen at the time of the first line that uses the variable. */
export type NodeKind = 'node' | 'leader' | 'follower';
export type Variable = Range | NodeKind | { readonly choices: readonly string[] };

export interface MessageLimit {
  /** A formula in n, the number of nodes. */
  readonly limit: string;
  readonly per: 'run' | 'election' | 'request' | 'second';
  /** Earlier messages do not count. */
  readonly after: Duration;
}

/** One seed of one stage. A stage is one test of an assignment: it makes a scenario from each seed. */
export interface Trial {
  readonly assignment: string;
  readonly stage: string;
  readonly description: string;
  readonly rules: StageRules;
  readonly isFirstStage: boolean;
  readonly seed: number;
  /** Plays the seed twice even if it passes, to check `program.determinism`. */
  readonly repeat?: boolean;
  /** Set in the failure of a special case. Such a trial plays only that case, and has its description. */
  readonly isSpecialCase?: boolean;
}

export interface TrialOptions {
  /** Real time for each answer of the program. Default: `programLimits.answerMs`. */
  readonly answerMs?: number;
}

export interface TrialResult {
  readonly trial: Trial;
  /** The steps of all nodes, in all runs of the trial. */
  readonly steps: number;
  /** Whether the program failed because it took too many steps. */
  readonly isEndless: boolean;
  /** Undefined if the program passed. */
  readonly failure: Failure | undefined;
}

export interface TimedExchange extends Exchange {
  readonly at: TrueTime;
  /** In a failure: the part that this step has in the violation. */
  readonly role?: StepRole;
}

/** A letter for a step that proves a violation, or `A to B` for the receipt that leads from one event to another. */
export type StepRole = string;

/** What often helps after such a failure. Unlike the rest of a hint, it may not apply to this program. */
export interface Advice {
  readonly label: 'Usual causes' | 'Advice';
  /** It has nothing that the program chose, so a report with secret seeds may show it. */
  readonly text: string;
}

export interface FactPart {
  readonly text: string;
  /** Set if `text` is the mark of a step, such as `(A)`. */
  readonly letter?: StepRole;
}

export interface Explanation {
  /** What went wrong, in one sentence. */
  readonly message: string;
  /** What the task expects, and what the marked steps show. */
  readonly facts: readonly FactPart[];
  readonly advice: readonly Advice[];
  /** The facts and then the advice as one text, for JSON. */
  readonly hint: string | undefined;
}

export interface Failure extends Explanation {
  readonly trial: Trial;
  /** The name of the violated invariant, such as `mutex.exclusion`. */
  readonly invariant: string;
  /**
   * The explanation for a report with secret seeds. It has no text and no number that the program chose in this run.
   */
  readonly secret: Explanation;
  /** The end of the program's output, such as a stack trace. It is empty unless the invariant is `program.protocol`. */
  readonly output: string;
  /** When the violation happened. */
  readonly at: TrueTime;
  /** The nodes that the message is about. */
  readonly nodes: readonly number[];
  readonly scenario: Scenario;
  /** The size of the scenario before it was shrunk. */
  readonly original: { readonly nodes: number; readonly timeline: number };
  readonly run: Run;
  readonly steps: readonly TimedExchange[];
  /** The step in which the program gave no valid answer. It is not among `steps`. */
  readonly unanswered?: TimedExchange;
  /** The positions in `steps` of those that the trace shows. */
  readonly shown: readonly number[];
  readonly losses: ProgramRun['losses'];
  /** The steps and faults that led to the violation, as aligned lines. */
  readonly trace: readonly string[];
  /** The input of each process, in the order in which they started. */
  readonly inputs: readonly ProcessInput[];
}

/** What a diagram needs to draw a run up to the time `at`. The run need not have failed. */
export type ShownRun = Pick<Failure, 'at' | 'steps' | 'unanswered' | 'inputs' | 'nodes' | 'run' | 'scenario'>;

/** The lines that one process received. Piping them into the program repeats what it did. */
export interface ProcessInput {
  readonly node: number;
  /** 1 for the node's first process, 2 after its first restart, and so on. */
  readonly start: number;
  readonly lines: readonly string[];
}
