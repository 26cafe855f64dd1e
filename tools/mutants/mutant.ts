/**
 * Mutation testing of the checkers. A checker that has never reported a bug may be unable to find one.
 *
 * A mutant is a deliberate bug, with a scenario in which a given invariant must catch the bug. The same scenario also
 * runs without the bug, and then no invariant may have the verdict `bug`.
 */
import type { Verdict } from '../../shared/checkers/verdict.ts';
import type { Protocol } from '../../shared/core/protocol.ts';
import type { TrueTime } from '../../shared/core/time.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import type { Node } from '../../shared/runtime/node/node.ts';
import { checkerOf, endOf, type Scenario } from '../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../shared/simulation/simulator/run-scenario.ts';

export interface Mutant {
  /** The mutated part and the bug, such as `lamport/does-not-queue`. */
  readonly name: string;
  /** A description of the bug. */
  readonly says: string;
  /** The invariant that must report the bug. */
  readonly rule: string;
  /** The scenario without the bug. */
  readonly baseline: Scenario;
  /** The same scenario with the bug enabled, if the algorithm has an option that enables it. */
  readonly mutated?: Scenario;
  /** For a bug outside the algorithms: changes a node's inputs, state or effects. */
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
  /** For a bug in the oracle: changes the recorded events. */
  readonly mutateEvent?: (event: HistoryEvent) => HistoryEvent;
}

export interface MutantResult {
  readonly name: string;
  readonly says: string;
  readonly rule: string;
  /** The `bug` verdicts of the run with the mutant. */
  readonly caughtBy: readonly Verdict[];
  /** The `bug` verdicts of the run without the mutant, which are false alarms. */
  readonly alarms: readonly Verdict[];
  readonly isCaught: boolean;
}

/** Runs the scenario with the bug, and returns its `bug` verdicts. */
export const findBugs = ({ baseline, mutated = baseline, mutate, mutateEvent }: Mutant): readonly Verdict[] =>
  checkScenario(mutated, mutate, mutateEvent);

/** Runs the scenario without the bug, and returns its `bug` verdicts. */
export const findAlarms = ({ baseline }: Mutant): readonly Verdict[] => checkScenario(baseline);

export function toMutantResult(
  { name, says, rule }: Mutant,
  caughtBy: readonly Verdict[],
  alarms: readonly Verdict[],
): MutantResult {
  return {
    name,
    says,
    rule,
    caughtBy,
    alarms,
    isCaught: alarms.length === 0 && caughtBy.some((verdict) => verdict.rule === rule),
  };
}

/** Returns the `bug` verdicts. The run retains no event and has no vector clocks, because no checker reads them. */
function checkScenario(
  scenario: Scenario,
  mutate: Mutant['mutate'] = (protocol) => protocol,
  mutateEvent: Mutant['mutateEvent'] = (event) => event,
): readonly Verdict[] {
  const run = { scenario, from: 0 as TrueTime };
  const checker = checkerOf(scenario);
  createScenarioSimulator(scenario, {
    seed: scenario.seed,
    mutate,
    observe: (event) => checker.observe(mutateEvent(event)),
  }).run(scenario.span);
  return checker.finalVerdicts(endOf(run)).filter(({ verdict }) => verdict === 'bug');
}
