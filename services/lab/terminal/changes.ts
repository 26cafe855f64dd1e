/** Describes the notable changes between two states of the cluster, one line each. */

import { causesOf } from '../../../shared/checkers/verdict.ts';
import { describeDuration } from '../../../shared/core/text/duration.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { transitionsBetween } from '../../../shared/monitor/frames/transitions.ts';
import { describeTransition } from '../../../shared/monitor/sentences/transitions.ts';
import { judgeClocks, keyOfObstacle } from '../../../shared/runtime/clock-agreement.ts';
import { describeInFull, stoppedTitle } from '../../../shared/runtime/sentences/clock-agreement.ts';
import { areSynchronised, shownStatusOf, syncStatusWords } from '../../../shared/runtime/sentences/sync-status.ts';

/** If there is no earlier state, the leader and every verdict other than `holds` count as changes. */
export function changesOf(before: StateView | undefined, after: StateView): readonly string[] {
  return [
    ...transitionsBetween(before, after).map(describeTransition),
    ...statusChanges(before, after),
    ...verdictChanges(before, after),
    ...violationChanges(before, after),
    ...synchronisationChange(before, after),
  ];
}

/** The clocks of the nodes that ran in both states. */
function statusChanges(before: StateView | undefined, after: StateView): readonly string[] {
  return after.nodes.flatMap((node) => {
    const { name, role, up } = node;
    const previous = before?.nodes.find((other) => other.name === name);
    if (previous?.state !== node.state) return [];
    const status = shownStatusOf(node, after);
    return up && role !== 'ledger' && shownStatusOf(previous, before) !== status
      ? [`${name} is ${syncStatusWords[status]}`]
      : [];
  });
}

/** When many verdicts change together, they have one cause, which is printed only once. */
function verdictChanges(before: StateView | undefined, after: StateView): readonly string[] {
  const changed = after.verdicts.filter(
    ({ rule: invariant, verdict }) =>
      verdict !== (before?.verdicts.find((v) => v.rule === invariant)?.verdict ?? 'holds'),
  );
  const groups = Map.groupBy(changed, (one) => {
    if (one.verdict === 'holds') return 'hold again';
    if (!one.cause) return `${one.verdict}: ${one.finding}`;
    const causes = causesOf(one).map(({ description }) => description);
    return `${one.verdict}: ${causes.join('; or ')}`;
  });
  return [...groups].flatMap(([summary, verdicts]) =>
    verdicts.length >= minGroupSize
      ? [`${verdicts.length} invariants ${summary}`]
      : verdicts.map((one) => `${one.rule}: ${one.verdict} (${one.detail})`),
  );
}

const minGroupSize = 3;

/** A verdict covers the whole run, so it stays the same when its violation ends or returns. */
function violationChanges(before: StateView | undefined, after: StateView): readonly string[] {
  return after.verdicts.flatMap(({ rule, verdict, ongoing }) => {
    const previous = before?.verdicts.find((other) => other.rule === rule);
    if (previous?.verdict !== verdict || (previous.ongoing === undefined) === (ongoing === undefined)) return [];
    return [ongoing === undefined ? `${rule} holds now` : `${rule} does not hold now: ${ongoing.finding}`];
  });
}

/** Reports clocks that have become stuck, and the spread when all have become synchronised. Before that, it means little. */
function synchronisationChange(before: StateView | undefined, after: StateView): readonly string[] {
  if (after.setup?.sync === 'off') return before?.setup?.sync === 'off' ? [] : [stoppedTitle.toLowerCase()];
  const was = before && judgeClocks(before);
  const is = judgeClocks(after);
  if (is.kind === 'stuck')
    return was?.kind === 'stuck' && keyOfObstacle(was) === keyOfObstacle(is) ? [] : [describeInFull(is)];
  if (!areSynchronised(after) || (before !== undefined && areSynchronised(before))) return [];
  return [`every running clock is in sync, spread ${describeDuration(after.spreadUs ?? 0)}`];
}
