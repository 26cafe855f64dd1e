/** Turns the `expect` field of a scenario file into checks of a run. */
import { Cluster } from '../../checkers/cluster.ts';
import { invariants } from '../../checkers/invariants.ts';
import type { VerdictKind } from '../../checkers/verdict.ts';
import { didYouMean, listChoices, matchName } from '../../names.ts';
import type { Expectation, Run, ScenarioNode } from '../scenario.ts';
import type { ReportMistake } from './references.ts';
import { mismatch } from './values.ts';

interface Expected {
  /** `null` expects that no member follows a leader. */
  readonly leader: ScenarioNode | null | undefined;
  readonly leaders?: number | undefined;
  readonly entries?: number | undefined;
}

export const expectationsOf = ({ leader, leaders, entries }: Expected): readonly Expectation[] => [
  ...(leaders === undefined ? [] : [{ says: `the maximum number of simultaneous leaders is ${leaders}`, met: peaksAtLeaderCount(leaders) }]),
  ...(leader === undefined
    ? []
    : [
        { says: leader === null ? 'there is no leader at the end' : `all members follow ${leader.name} at the end`, met: endsWithLeader(leader?.id) },
      ]),
  ...(entries === undefined
    ? []
    : [{ says: `the critical section is entered at least ${entries === 1 ? 'once' : `${entries} times`}`, met: hasMinEntries(entries) }]),
];

/** Keys the expected verdicts by the exact name of their invariant. Reports each unknown invariant. */
export function resolveVerdicts(verdicts: Readonly<Record<string, VerdictKind>>, report: ReportMistake): Readonly<Record<string, VerdictKind>> {
  const resolved: Record<string, VerdictKind> = {};
  for (const [text, verdict] of Object.entries(verdicts)) {
    const invariant = matchName(text, invariants);
    if (invariant === undefined) report(['expect', 'verdicts', text], mismatch(text, listChoices(invariants), didYouMean(text, invariants)));
    else resolved[invariant] = verdict;
  }
  return resolved;
}

const endsWithLeader =
  (expected: number | undefined) =>
  ({ history, scenario }: Run): boolean => {
    const leaderByNode = new Map<number, number | undefined>();
    for (const event of history) {
      if (event.kind === 'election.elected') leaderByNode.set(event.node, event.leader);
      if (event.kind === 'election.stepped-down' || event.kind === 'node.stopped' || event.kind === 'node.started')
        leaderByNode.set(event.node, undefined);
      if (event.kind === 'node.stopped') leaderByNode.delete(event.node);
    }
    const members = scenario.nodes.filter(({ role }) => role === 'member');
    const leaders = members.flatMap(({ id }) => (leaderByNode.has(id) ? [leaderByNode.get(id)] : []));
    return leaders.length > 0 && leaders.every((id) => id === expected);
  };

const peaksAtLeaderCount =
  (expected: number) =>
  ({ history }: Run): boolean => {
    const cluster = new Cluster();
    let max = 0;
    for (const event of history) {
      cluster.observe(event);
      max = Math.max(max, cluster.leaders.length);
    }
    return max === expected;
  };

const hasMinEntries =
  (min: number) =>
  ({ history }: Run): boolean =>
    history.filter(({ kind }) => kind === 'mutex.entered').length >= min;
