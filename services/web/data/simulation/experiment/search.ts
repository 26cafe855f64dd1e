/**
 * Model-checks two or three nodes, and turns the shortest counterexample into an experiment: a run that the browser can
 * simulate.
 */
import type { Algorithm, Mode } from '../../../../../shared/algorithms/elections/config.ts';

import type { MutexAlgorithm } from '../../../../../shared/algorithms/locks/config.ts';
import { choices } from '../../../../../shared/runtime/node/switch-arguments.ts';
import type { Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { modelCheckElection } from '../../../../../shared/simulation/model-check/elections.ts';
import type { SearchResult } from '../../../../../shared/simulation/model-check/explore.ts';
import { modelCheckLock } from '../../../../../shared/simulation/model-check/locks.ts';
import type { Timeline } from '../../../../../shared/simulation/model-check/replay.ts';
import { reproduce } from '../../../../../shared/simulation/model-check/reproduce.ts';
import { type Experiment, prepareExperiment } from './experiment.ts';

export interface SearchRequest {
  readonly name: Algorithm | MutexAlgorithm;
  readonly mode: Mode;
  readonly nodes: number;
  /** The number of timeouts that may expire too early. */
  readonly timers: number;
  /** Whether the voters in Maekawa's algorithm ask for their votes back (inquire and yield). */
  readonly yields: boolean;
}
export type SearchOutcome = SearchResult & { readonly run?: Experiment | undefined };

/** A larger search would take too long in a browser. */
const maxBrowserStates = 200_000;
const nameOf = (id: number): string => `p${id}`;
const isElection = (name: string): name is Algorithm => (choices.election as readonly string[]).includes(name);

function scenarioOf(experiment: Experiment): Scenario {
  const found = prepareExperiment(experiment, []);
  if (!found.ok) throw new Error(found.errors.join('\n'));
  return {
    ...found.scenario,
    timeline: found.edits.flatMap((edit) => (edit.kind === 'action' ? [{ ...edit.action, at: edit.at }] : [])),
  };
}

export function search({ name, mode, nodes, timers, yields }: SearchRequest): SearchOutcome {
  const bounds = { nodes, timers, crashes: 0, losses: 0, mostStates: maxBrowserStates, nameOf };
  const checksElection = isElection(name);
  const { states, complete, violation, timelines } = checksElection
    ? modelCheckElection(name, mode, bounds)
    : modelCheckLock(name, { ...bounds, entries: 1, yields });
  const members = Array.from({ length: nodes }, (_, i) => [nameOf(i + 1), 'member', 0, 0] as const);
  const experimentOf = (timeline: Timeline): Experiment => ({
    scenario: { nodes: members, delay: 'constant:1ms', spanS: checksElection ? 12 : 20, searched: true, yields },
    instead: checksElection ? { election: name, mode, mutex: null } : { mutex: name },
    edits: [...(checksElection ? [`2s kill ${nameOf(nodes)}`] : []), ...timeline],
  });
  const found =
    violation === null
      ? undefined
      : reproduce(violation.rule, timelines, (timeline) => scenarioOf(experimentOf(timeline)));
  const run = typeof found === 'object' ? { ...experimentOf(found.timeline), seed: found.seed } : undefined;
  return { states, complete, violation, run };
}
