/** Chooses the correction of clocks that the Clocks view explains. Times are in microseconds. */

import type { Absence, Convergence, Correction, Decision } from '../../../../shared/monitor/facts/episodes.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import {
  algorithmOf,
  correctionOf,
  decisionsIn,
  movedUsOf,
  recentUs,
} from '../../../../shared/monitor/journal/corrections.ts';
import { frozenPpm } from '../../../../shared/runtime/clock-agreement.ts';
import { minuteUs } from '../../data/analysis/last-minute.ts';
import type { TimedState } from '../../data/history/snapshots.ts';
import type { Store } from '../../data/state/store.ts';

/** The messages of a correction arrive within this time. */
const deliveryUs = 5_000_000;

export const isSameDecision = (a: Decision, b: Decision | undefined): boolean =>
  a.event.trueUs === b?.event.trueUs && a.event.node === b.event.node;

/** The decisions of the last minute, oldest first. The readings of the first can be older. */
export const listDecisions = ({ events }: Pick<Store, 'events'>, atUs: number): readonly Decision[] =>
  decisionsIn(events.between(atUs - minuteUs - recentUs, atUs)).filter(({ event }) => event.trueUs >= atUs - minuteUs);

/** The main correction of the last convergence that has one of this algorithm, however old it is. */
export function findMainCorrection(
  { journal }: Pick<Store, 'journal'>,
  algorithm: string,
  atUs: number,
): { readonly convergence: Convergence; readonly correction: Correction } | undefined {
  const isWanted = ({ event }: Correction): boolean => algorithmOf(event) === algorithm && event.trueUs <= atUs;
  const convergence = journal.episodes
    .filter((episode) => episode.kind === 'convergence')
    .findLast(({ corrections }) => corrections.some(isWanted));
  const [correction] = convergence?.corrections.filter(isWanted).sort((a, b) => movedUsOf(b) - movedUsOf(a)) ?? [];
  return convergence && correction && { convergence, correction };
}

/**
 * Returns the last of the `decisions`, unless a clock is still slewing after a large one. A node counts an adjustment that it
 * has not finished as done, so the corrections after a large one would not explain why the clocks still move. `isLast`
 * asks for the last one in any case. Of the clients' readings in the last two periods, that of `preferred` is taken.
 */
export function findDecision(
  store: Pick<Store, 'events' | 'journal'>,
  { nodes, clockLimits }: Pick<StateView, 'nodes' | 'clockLimits'>,
  algorithm: string,
  atUs: number,
  options: { readonly preferred?: number | undefined; readonly isLast?: boolean } = {},
  decisions = listDecisions(store, atUs),
): Decision | Correction | undefined {
  const all = decisions.filter(
    ({ event }) => algorithmOf(event) === algorithm && nodes.some(({ id, up }) => id === event.node && up),
  );
  const last = all.at(-1);
  if (last === undefined || last.event.kind === 'berkeley.round-refused') return last;
  const isSlewing = nodes.some(({ clock }) => Math.abs(clock.slew?.pendingUs ?? 0) > clockLimits.inSyncUs);
  const main = isSlewing && !options.isLast ? findMainCorrection(store, algorithm, atUs) : undefined;
  if (main !== undefined && main.convergence === store.journal.lastAt('convergence', atUs)) return main.correction;
  const own = all.findLast(({ event }) => event.node === options.preferred);
  return own !== undefined && last.event.trueUs - own.event.trueUs < 2 * clockLimits.periodUs ? own : last;
}

/** What is known of a decision at `atUs`. The journal's record has all of it, and the page cuts any other itself, from the events of the `spanUs` before it. */
export function correctionAt(
  { events, messages, snapshots }: Pick<Store, 'events' | 'messages' | 'snapshots'>,
  decision: Decision | Correction,
  atUs: number,
  spanUs = recentUs,
): Correction {
  if ('messages' in decision) return { ...decision, untilUs: Math.min(atUs, decision.untilUs) };
  const { trueUs } = decision.event;
  const untilUs = Math.min(atUs, trueUs + deliveryUs);
  const nodesAt = (us: number): StateView['nodes'] => snapshots.at(us)?.state.nodes ?? [];
  const correction = correctionOf(decision, {
    events: events.between(trueUs - spanUs, untilUs),
    messages: messages.between(trueUs - recentUs, untilUs),
    absences: [],
    frozen: nodesAt(trueUs).flatMap(({ id, clock }) => (clock.driftPpm === frozenPpm ? id : [])),
    limits: (snapshots.between(trueUs, trueUs)[0] as TimedState).state.clockLimits,
    untilUs,
  });
  // The snapshots tell why a message has not arrived.
  const absences = correction.messages.flatMap(({ sentUs, delayUs, outcome }): readonly Absence[] => {
    const fromUs = outcome === 'flying' ? untilUs : Math.min(untilUs, sentUs + delayUs);
    return nodesAt(fromUs).flatMap(({ id, state }) =>
      state === 'running' ? [] : { node: id, state, fromUs, toUs: fromUs + 1 },
    );
  });
  return { ...correction, absences };
}

/** Whether a clock was still slewing just before a correction. A device is no part of a round. */
export function followsUnfinishedSlew(
  decision: Decision,
  { nodes, clockLimits }: Pick<StateView, 'nodes' | 'clockLimits'>,
): boolean {
  return nodes
    .filter(({ id }) => decision.kind !== 'round' || decision.clocks.some((clock) => clock.id === id))
    .some(({ clock }) => Math.abs(clock.slew?.pendingUs ?? 0) > clockLimits.inSyncUs / 2);
}

/** Whether every offset and adjustment of a round rounds to zero in its arithmetic. */
export const isZeroRound = (decision: Decision | undefined): boolean =>
  decision?.kind === 'round' &&
  [decision.event.average, ...decision.clocks.map(({ us }) => us)].every((us) => Math.abs(us) < 5);
