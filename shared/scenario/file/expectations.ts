/** Turns the `expect` field of a scenario file into checks of a run. */
import { Cluster } from '../../checkers/cluster.ts';
import { invariants } from '../../checkers/invariants.ts';
import type { Finding } from '../../checkers/verdict.ts';
import { didYouMean, listChoices, matchName } from '../../names.ts';
import type { Expectation, Run, ScenarioNode } from '../scenario.ts';
import type { Report } from './references.ts';
import { mismatch } from './values.ts';

interface Expected {
  /** `null` expects that no member follows a leader. */
  readonly leader: ScenarioNode | null | undefined;
  readonly leaders?: number | undefined;
  readonly entries?: number | undefined;
}

export const expectationsOf = ({ leader, leaders, entries }: Expected): readonly Expectation[] => [
  ...(leaders === undefined ? [] : [{ says: `at most ${leaders} lead at once, and so many do`, met: ledAtOnce(leaders) }]),
  ...(leader === undefined
    ? []
    : [{ says: leader === null ? 'nobody leads in the end' : `all follow ${leader.name} in the end`, met: led(leader?.id) }]),
  ...(entries === undefined ? [] : [{ says: `the critical section is entered at least ${entries} times`, met: entered(entries) }]),
];

/** The expected verdicts by the exact name of their invariant. Reports each name that is no invariant. */
export function resolveVerdicts(verdicts: Readonly<Record<string, Finding>>, report: Report): Readonly<Record<string, Finding>> {
  const resolved: Record<string, Finding> = {};
  for (const [text, verdict] of Object.entries(verdicts)) {
    const invariant = matchName(text, invariants);
    if (invariant === undefined) report(['expect', 'verdicts', text], mismatch(text, listChoices(invariants), didYouMean(text, invariants)));
    else resolved[invariant] = verdict;
  }
  return resolved;
}

const led =
  (wanted: number | undefined) =>
  ({ history, scenario }: Run): boolean => {
    const follows = new Map<number, number | undefined>();
    for (const event of history) {
      if (event.kind === 'election.elected') follows.set(event.node, event.leader);
      if (event.kind === 'election.stepped-down' || event.kind === 'node.stopped' || event.kind === 'node.started')
        follows.set(event.node, undefined);
      if (event.kind === 'node.stopped') follows.delete(event.node);
    }
    const members = scenario.nodes.filter(({ role }) => role === 'member');
    const leaders = members.flatMap(({ id }) => (follows.has(id) ? [follows.get(id)] : []));
    return leaders.length > 0 && leaders.every((id) => id === wanted);
  };

const ledAtOnce =
  (wanted: number) =>
  ({ history }: Run): boolean => {
    const cluster = new Cluster();
    let most = 0;
    for (const event of history) {
      cluster.observe(event);
      most = Math.max(most, cluster.leaders.length);
    }
    return most === wanted;
  };

const entered =
  (least: number) =>
  ({ history }: Run): boolean =>
    history.filter(({ kind }) => kind === 'mutex.entered').length >= least;
