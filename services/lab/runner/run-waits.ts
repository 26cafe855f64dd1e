/** Who waits for what in a run. The console gives the same answer for a live cluster. */
import type { NodeState } from '../../../shared/core/node-state.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { formatAll } from '../../../shared/core/text/plural.ts';
import type { Waits } from '../../../shared/monitor/facts/waits.ts';
import { firstSetupOf, type RunJournal } from '../../../shared/monitor/journal/run-journal.ts';
import { findWaits } from '../../../shared/monitor/lock/find-waits.ts';
import {
  describeFaults,
  describeTransit,
  describeWaiting,
  explainWaits,
} from '../../../shared/monitor/sentences/waits.ts';
import { labelNodes } from '../../../shared/monitor/steps/node-labels.ts';
import { countsAsActive } from '../../../shared/runtime/faults/active-link-faults.ts';
import { expandTimeline } from '../../../shared/runtime/faults/intervals.ts';
import { isLinkFault } from '../../../shared/runtime/faults/types.ts';
import { endOf, type RunStart } from '../../../shared/scenarios/scenario.ts';

/** The waits at the end of `run`, up to which the journal is written. `undefined` if there is no lock. */
export function findLastWaits(run: RunStart, journal: RunJournal): Waits | undefined {
  const { scenario, hasUnknownFaults } = run;
  const facts = journal.writer.lockFacts;
  // A node that is down from the start has no event.
  const stateOf = (id: NodeId): NodeState => (journal.stateOf(id) === 'starting' ? 'down' : journal.stateOf(id));
  // A leader may crash before any other node has learnt of its switch.
  const [newest] = [...facts.members.values()]
    .filter(({ id, generation }) => stateOf(id) === 'running' && generation)
    .sort((a, b) => Number(b.generation) - Number(a.generation));
  const algorithm = newest === undefined ? firstSetupOf(scenario).mutex : newest.algorithm;
  if (!algorithm) return undefined;
  // A node that is down records no fault of its links.
  const planned = expandTimeline(hasUnknownFaults ? [] : scenario.timeline).flatMap(({ action, from, until }) =>
    from <= scenario.span && scenario.span < until && isLinkFault<string>(action) && countsAsActive(action)
      ? [action.verb]
      : [],
  );
  const atUs = endOf(run);
  const linkFaults = [...facts.linkFaultsAt(atUs), ...planned];
  return findWaits(facts, { atUs, algorithm, linkFaults, stateOf, nameOf: labelNodes(scenario.nodes).nameOf });
}

export function listHolders({ scenario }: RunStart, { writer }: RunJournal): readonly string[] {
  const holders = [...writer.lockFacts.members.values()].filter(({ phase, isDown }) => phase === 'held' && !isDown);
  return holders.map(({ id }) => id).map(labelNodes(scenario.nodes).nameOf);
}

/** The sender and the receiver of a message that is on its way between two members that wait for each other. */
export function findTransit(
  { scenario }: RunStart,
  { writer }: RunJournal,
  { waits, linkFaults }: Waits,
): readonly [from: string, to: string] | undefined {
  // A message that a fault has lost would look the same.
  if (linkFaults.length > 0) return undefined;
  const { nameOf } = labelNodes(scenario.nodes);
  const awaits = (node: string, peer: string): boolean =>
    waits.some((one) => one.node === node && one.from.includes(peer));
  return [...writer.lockFacts.members.values()]
    .flatMap(({ id, inTransit }) => [...inTransit.keys()].map((to) => [nameOf(id), nameOf(to)] as const))
    .find(([from, to]) => from !== to && awaits(from, to) && awaits(to, from));
}

/** Who is inside and who waits at the end of the run, and why. Empty if nobody is or does. */
export function explainLastWaits(run: RunStart, journal: RunJournal): string {
  const waits = findLastWaits(run, journal);
  if (waits === undefined) return '';
  const holders = listHolders(run, journal);
  const inside = holders.length === 0 ? '' : `${formatAll(holders)} ${holders.length === 1 ? 'is' : 'are'} inside.`;
  const isWanted = [...journal.writer.lockFacts.members.values()].some((one) => one.phase === 'wanted' && !one.isDown);
  const queue = isWanted
    ? [describeWaiting(waits), describeTransit(findTransit(run, journal, waits)), describeFaults(waits)]
    : [];
  const parts = [inside, ...(waits.obstacle === null ? queue : explainWaits(waits))].filter((part) => part !== '');
  return parts.length === 0 ? '' : `At the end: ${parts.join(' ')}`;
}
