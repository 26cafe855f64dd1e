/** Describes the notable changes between two states of the cluster, one line each. */

import { formatDuration } from '../../../shared/core/time.ts';
import { maxInSyncUs, shownStatusOf, syncStatusWords } from '../../../shared/runtime/sentences/sync-status.ts';
import { describeSplitBrain } from '../../console/protocol/leaders.ts';
import type { StateView } from '../../console/protocol/live-frames.ts';

/** If there is no earlier state, the leader and every verdict other than `holds` count as changes. */
export function changesOf(before: StateView | undefined, after: StateView): readonly string[] {
  return [
    ...leaderChange(before, after),
    ...nodeChanges(before, after),
    ...verdictChanges(before, after),
    ...violationChanges(before, after),
    ...synchronisationChange(before, after),
  ];
}

function leaderChange(before: StateView | undefined, after: StateView): readonly string[] {
  const description = describeLeaders(after);
  return description === describeLeaders(before ?? { nodes: [], leader: null, term: null }) ? [] : [description];
}

function describeLeaders(state: Pick<StateView, 'nodes' | 'leader' | 'term'>): string {
  const splitBrain = describeSplitBrain(state);
  if (splitBrain !== undefined) return `there are ${splitBrain}`;
  return state.leader === null ? 'there is no leader' : `${state.leader} leads (term ${termNumber(state.term)})`;
}

function nodeChanges(before: StateView | undefined, after: StateView): readonly string[] {
  return after.nodes.flatMap((node) => {
    const { name, role, up } = node;
    const previous = before?.nodes.find((other) => other.name === name);
    if (previous === undefined) return [];
    if (previous.state !== node.state) return [`${name} is ${up ? 'up and running' : node.state}`];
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
  const groups = Map.groupBy(changed, ({ verdict, cause, finding }) =>
    verdict === 'holds' ? 'hold again' : `${verdict}: ${cause?.description ?? finding}`,
  );
  return [...groups].flatMap(([summary, verdicts]) =>
    verdicts.length >= minGroupSize
      ? [`${verdicts.length} invariants ${summary}`]
      : verdicts.map(({ rule: invariant, verdict, detail }) => `${invariant}: ${verdict} (${detail})`),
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

/** Reports the spread when all running clocks have become synchronised. Before that, the spread means little. */
function synchronisationChange(before: StateView | undefined, after: StateView): readonly string[] {
  if (!isSynchronised(after) || (before !== undefined && isSynchronised(before))) return [];
  return [`every running clock is in sync, spread ${formatDuration(after.spreadUs ?? 0, 'ms', 1)}`];
}

const isSynchronised = (state: StateView): boolean =>
  state.nodes.some(({ up }) => up) &&
  (state.spreadUs ?? 0) <= maxInSyncUs &&
  state.nodes.every((node) => !node.up || node.role === 'ledger' || shownStatusOf(node, state) === 'synchronized');

/** The number of a term, without its node and incarnation. */
const termNumber = (term: string | null): string => term?.split('.')[0] ?? '-';
