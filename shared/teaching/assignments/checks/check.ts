/**
 * The interface of an assignment's checks.
 *
 * The checkers in `shared/checkers/` accept a violation if an assumption was broken. These checks accept no violation,
 * because a stage (one test of an assignment) never breaks the assumptions of its algorithm. That is also true after a
 * failing scenario has been made smaller.
 */
import type { Quote, Wording } from '../../../runtime/program/wording.ts';
import type { Run } from '../../../scenarios/scenario.ts';
import type { AssignmentInvariant } from '../invariants.ts';
import type { Phrase } from '../phrase.ts';
import type { Advice, StepRole, TimedExchange, Winner } from '../types.ts';

export interface Observed {
  readonly run: Run;
  readonly steps: readonly TimedExchange[];
  /** Default: `highest`. */
  readonly winner?: Winner;
}

/** Says what the task expects, or what the steps show. It never guesses what the program's text does. */
export type Fact = string | ((quote: Quote) => string | Phrase);

/** A report gives all facts first, and then the advice under its label. */
export type Hint = Fact | Advice | { readonly parts: readonly (Hint | undefined)[] };

/** Times are true time, in microseconds. */
export interface Violation {
  readonly invariant: AssignmentInvariant;
  /** A name, a time or an amount that depends on the program must be quoted. */
  readonly message: Wording;
  readonly hint?: Hint;
  readonly at: number;
  /** The nodes that the message is about. */
  readonly nodes: readonly number[];
  /** The steps that prove the violation. The trace marks them. A step that the program never took is undefined. */
  readonly evidence: readonly (TimedExchange | undefined)[];
  /** Marks that are no letters in the order of time, by the position of their step among all steps. */
  readonly roles?: ReadonlyMap<number, StepRole>;
}

/** Returns the first violation in a run. */
export type Check = (observed: Observed) => Violation | undefined;

export interface Send {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly type: string;
  readonly step: TimedExchange;
}

/** The messages that nodes sent to other nodes. */
export const sendsOf = (steps: readonly TimedExchange[]): readonly Send[] =>
  steps.flatMap((step) =>
    step.actions.flatMap((action) =>
      action.type === 'send' && action.to !== step.node
        ? [{ at: step.at, from: step.node, to: action.to, type: action.message.type, step }]
        : [],
    ),
  );
