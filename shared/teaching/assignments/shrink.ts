/** Makes the scenario of a failure smaller, so that its trace has only what causes the failure. */

import { nodeId } from '../../core/protocol.ts';
import { milliseconds } from '../../core/time.ts';
import { shrinkPlan } from '../../runtime/faults/shrink.ts';
import { isLinkFault, type LinkFault } from '../../runtime/faults/types.ts';
import type { Launch } from '../../runtime/program/process.ts';
import type { Action, Scenario } from '../../scenarios/scenario.ts';
import { runProgram } from '../../simulation/simulator/run-program.ts';
import { createFailure, findViolation, isRepeatable } from './failure.ts';
import { createNode, renameNodes } from './stages/stage.ts';
import { nameOf } from './text.ts';
import type { Failure, TrialOptions } from './types.ts';

/**
 * The work that shrinking may do. It is counted in steps and not in seconds, so that the result is the same on every
 * machine. The first stage of an assignment gets a smaller budget, because a beginner fails there often and waits for
 * the result.
 */
const budgets = { firstStage: 6_000, laterStage: 25_000 };
/** Starting Python takes about as long as this many steps. */
const stepsPerStart = 150;
/**
 * A run that ends with an error of the program is charged this many steps, because it may have waited for a timeout.
 */
const stepsPerError = 10_000;

/** Removes faults, then nodes, while the same invariant is violated. The number of runs is bounded. */
export function shrinkFailure(failure: Failure, launch: Launch, options: TrialOptions = {}): Failure {
  const { trial, invariant, original } = failure;
  if (!isRepeatable(failure)) return failure;
  let budget = trial.isFirstStage ? budgets.firstStage : budgets.laterStage;
  // A run with so many steps is too expensive to repeat.
  if (failure.steps.length > budget / 2) return failure;
  let best = failure;

  /** Keeps the scenario if it fails in the same way. */
  function attempt(scenario: Scenario): boolean {
    const played = runProgram(scenario, launch, options);
    const starts = played.steps.filter(({ input }) => input.step === 1).length;
    budget -= played.steps.length + stepsPerStart * starts + (played.error === undefined ? 0 : stepsPerError);
    const violation = findViolation(trial, played);
    if (violation?.invariant !== invariant) return false;
    best = { ...createFailure(trial, played, violation), original };
    return true;
  }
  const fails = (scenario: Scenario | undefined): boolean => scenario !== undefined && budget > 0 && attempt(scenario);

  const first = withoutLaterEntries(failure);
  // A lecturer's limit on messages may be too low for fewer requests, or for fewer nodes than the stage ever has.
  const limit = invariant === 'program.cost' ? trial.rules.messages : undefined;
  const { source } = trial.rules;
  const leastNodes =
    limit === undefined ? 2 : ((typeof source === 'string' ? undefined : source.nodes?.min) ?? Infinity);
  if (limit?.per !== 'request') shrinkPlan(first.timeline, (timeline) => fails({ ...first, timeline }));
  for (let id = first.nodes.length; id >= 1 && best.scenario.nodes.length > leastNodes; id -= 1)
    fails(removeNode(withoutLaterEntries(best), id));
  // The last run ends just after the violation. It is played even if the budget is spent.
  const span = milliseconds(Math.ceil(best.at / 1_000) + 100);
  if (span < best.scenario.span) attempt({ ...withoutLaterEntries(best), span });
  return best;
}

const withoutLaterEntries = ({ scenario, at }: Failure): Scenario => ({
  ...scenario,
  timeline: scenario.timeline.filter((entry) => entry.at <= at),
});

/**
 * Removes a node that has no entry of its own in the timeline. Higher nodes are renumbered, because a program may rely
 * on ids without gaps.
 */
function removeNode(scenario: Scenario, id: number): Scenario | undefined {
  const name = nameOf(id);
  const kept = scenario.nodes.filter((node) => node.name !== name);
  if (scenario.timeline.some((entry) => 'node' in entry && entry.node === name)) return undefined;
  if (scenario.timeline.some((entry) => entry.verb === 'send' && entry.peer === name)) return undefined;
  // The highest node leads the clocks. Another leader might not reach its followers over the faulty links.
  const hasFaultyLinks = scenario.links?.some(({ verb }) => verb !== 'delay');
  if (scenario.clock === 'program' && !scenario.isLogical && id === scenario.nodes.length && hasFaultyLinks)
    return undefined;
  const rename = (old: string): string => nameOf(kept.findIndex((node) => node.name === old) + 1);

  function renumber<A extends Action>(action: A): readonly A[] {
    if (!isLinkFault<string>(action)) return [renameNodes(action, rename)];
    const fault = removeFromLinkFault(action, name);
    return fault === undefined ? [] : [renameNodes(fault, rename) as A];
  }

  const { election } = scenario;
  const ring = election?.ring?.flatMap((other) => (other === id ? [] : [nodeId(other > id ? other - 1 : other)]));
  return {
    ...scenario,
    ...(ring && { election: { ...election, ring } }),
    nodes: kept.map(({ offset, drift }, i) => createNode(i + 1, offset, drift)),
    timeline: scenario.timeline.flatMap(renumber),
    ...(scenario.links && { links: scenario.links.flatMap(renumber) }),
  };
}

/** Removes a node from a link fault. Returns `undefined` if the fault affects nothing without that node. */
function removeFromLinkFault(fault: LinkFault<string>, name: string): LinkFault<string> | undefined {
  if (fault.verb === 'heal') return fault;
  if (fault.verb !== 'partition') {
    const [from, to] = [fault.links.from, fault.links.to].map((end) => end?.filter((node) => node !== name));
    if (from?.length === 0 || to?.length === 0) return undefined;
    return { ...fault, links: { ...fault.links, ...(from && { from }), ...(to && { to }) } };
  }
  const sides = fault.sides.map((side) => side.filter((node) => node !== name));
  return sides.every((side) => side.length > 0) ? { ...fault, sides } : undefined;
}
