/** What a history says of the scenario that it is of: who took part, and which clock rule, election and lock ran. Enough to judge it again. */
import { aboutKind, electionOfName, isElectionKind } from './elections/index.ts';
import { constant } from './faults/delay.ts';
import type { HistoryEvent } from './history.ts';
import { kindsOf, lockNames } from './locks/index.ts';
import type { Run, Scenario, ScenarioNode } from './scenario.ts';
import { elapsed, none, ppm, type TrueTime } from './time.ts';

/** Judged by `scenario` where one is given, or by what the history shows. It must be in the order of true time. */
export function runOf(history: readonly HistoryEvent[], scenario: Scenario = shownBy(history)): Run {
  const from = (history[0]?.trueUs ?? 0) as TrueTime;
  return { scenario: { ...scenario, span: elapsed(from, history.at(-1)?.trueUs ?? from) }, history, from, epoch: 0, jitter: none };
}

function shownBy(history: readonly HistoryEvent[]): Scenario {
  const kinds = new Set(
    history.flatMap((event) => ('message' in event && typeof event.message === 'object' ? [event.message.kind as string] : [event.kind])),
  );
  const nodes = new Map<number, ScenarioNode>();
  for (const event of history)
    if (event.kind === 'node.started')
      nodes.set(event.node, { id: event.node, name: event.name, role: event.role as ScenarioNode['role'], offset: none, drift: ppm(0) });
  const algorithm = [...kinds].map(electionOfName).find((name) => name !== undefined);
  const isVote = (kind: string): boolean => isElectionKind(kind) && aboutKind(kind)?.purposes[kind] === undefined;
  const mode = kinds.has('election.lease') || [...kinds].some(isVote) ? 'safe' : 'classic';
  const lock = lockNames.find((name) => kindsOf(name).some((kind) => kinds.has(kind)));
  return {
    name: 'history',
    title: 'A history that was recorded.',
    seed: 0,
    nodes: [...nodes.values()],
    clock: kinds.has('berkeley.poll') ? 'berkeley' : 'cristian',
    ...(kinds.has('election.elected') ? { election: { mode, ...(algorithm && { algorithm }) } } : {}),
    ...(lock === undefined ? {} : { mutex: { algorithm: lock } }),
    fencing: !history.some((event) => event.kind === 'ledger.accepted' && event.stale === true),
    delay: constant(none),
    loss: 0,
    span: none,
    timeline: [],
    expectations: [],
  };
}
