/**
 * Guesses the scenario of a history file that does not record its configuration. The nodes and algorithms come from the
 * events, and the rest are defaults.
 */
import { electionOfKind, electionOfName, isElectionKind } from '../../algorithms/elections/index.ts';
import { kindsOf, lockNames } from '../../algorithms/locks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { none, ppm } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { Scenario, ScenarioNode } from '../../scenarios/scenario.ts';

/** `history` must be ordered by true time. */
export function guessScenario(history: readonly HistoryEvent[]): Scenario {
  const firstSwitch = history.findIndex(({ kind }) => kind === 'node.switched');
  const kinds = kindsIn(firstSwitch === -1 ? history : history.slice(0, firstSwitch));
  const algorithm = [...kinds].map(electionOfName).find((name) => name !== undefined);
  const isVote = (kind: string): boolean => isElectionKind(kind) && electionOfKind(kind)?.purposes[kind] === undefined;
  const mode = kinds.has('election.lease') || [...kinds].some(isVote) ? 'safe' : 'classic';
  const lock = lockNames.find((name) => kindsOf(name).some((kind) => kinds.has(kind)));
  const hasElection = history.some(({ kind }) => kind === 'election.elected');
  return {
    ...unnamedScenario,
    nodes: nodesIn(history),
    clock: kinds.has('berkeley.poll') ? 'berkeley' : 'cristian',
    ...(hasElection ? { election: { mode, ...(algorithm && { algorithm }) } } : {}),
    ...(lock === undefined ? {} : { mutex: { algorithm: lock } }),
    fencing: !history.some((event) => event.kind === 'ledger.accepted' && event.stale === true),
  };
}

export const unnamedScenario: Scenario = {
  name: 'history',
  title: 'A recorded history.',
  seed: 0,
  nodes: [],
  clock: 'berkeley',
  delay: constantDelay(none),
  loss: 0,
  span: none,
  timeline: [],
  expectations: [],
};

/** The kinds of the events, and of the messages in message events. */
const kindsIn = (history: readonly HistoryEvent[]): ReadonlySet<string> =>
  new Set(
    history.map((event) => ('message' in event && typeof event.message === 'object' ? event.message.kind : event.kind)),
  );

/** By default, the ids of devices and the ledger start here. */
const firstDeviceId = 101;

/** A node whose start is not in the history is named after its id. */
export function nodesIn(history: readonly HistoryEvent[]): readonly ScenarioNode[] {
  const nodes = new Map<NodeId, Pick<ScenarioNode, 'name' | 'role'>>();
  for (const event of history) {
    const { node: id, kind } = event;
    const name = nodes.get(id)?.name ?? `node-${id}`;
    if (event.kind === 'node.started') nodes.set(id, { name: event.name, role: event.role as ScenarioNode['role'] });
    else if (kind === 'ledger.accepted' || kind === 'ledger.refused') nodes.set(id, { name, role: 'ledger' });
    else if (!nodes.has(id)) nodes.set(id, { name, role: id < firstDeviceId ? 'member' : 'device' });
  }
  return [...nodes].map(([id, node]) => ({ id, ...node, offset: none, drift: ppm(0) }));
}
