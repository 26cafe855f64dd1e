/** Finds the correction of clocks that the Clocks view explains. Times are in microseconds. */
import { maxInSyncUs } from '../../../../shared/runtime/sentences/sync-status.ts';
import type { ConsoleEvent, StateView } from '../../../console/protocol/live-frames.ts';
import type { Store } from '../../data/state/store.ts';

/** A Berkeley round, or one node's adjustment of its own clock. */
export interface Correction {
  readonly event: ConsoleEvent;
  /** The clock readings on which it is based. */
  readonly samples: readonly ConsoleEvent[];
  /** For Cristian's algorithm: the event that says what the last sample alone would have given. */
  readonly compared?: ConsoleEvent | undefined;
  /** For a Berkeley round: the leader's adjustment of its own clock. */
  readonly adjusted?: ConsoleEvent | undefined;
  /** The largest amount by which it moves a clock. */
  readonly sizeUs: number;
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** The events of each algorithm. `countOf` is the number of samples that belong to a result. */
const eventKinds: Readonly<Record<string, { result: string; refusal?: string; countOf(event: ConsoleEvent): number }>> =
  {
    berkeley: {
      result: 'berkeley.round-finished',
      refusal: 'berkeley.round-refused',
      countOf: ({ heard }) => Number(heard) - 1,
    },
    cristian: { result: 'cristian.read', countOf: ({ samples }) => Number(samples) },
    marzullo: {
      result: 'marzullo.selected',
      refusal: 'marzullo.refused',
      countOf: ({ truechimers, falsetickers }) => listOf(truechimers).length + listOf(falsetickers).length,
    },
    program: { result: 'program.adjusted', countOf: () => 0 },
  };

/** A large correction is shown for this long, and for longer while the clocks are still apart. */
const lookBackUs = { inSync: 30_000_000, apart: 120_000_000 };

export const isLarge = (correction: Correction | undefined): boolean => (correction?.sizeUs ?? 0) > maxInSyncUs;
export const isRefusal = ({ event }: Correction): boolean =>
  Object.values(eventKinds).some(({ refusal }) => refusal === event.kind);

/** Events of other nodes can lie between two events of one step. */
const maxEventsBetween = 10;

/** The corrections and refusals of the running nodes, oldest first. */
function correctionsIn(events: readonly ConsoleEvent[], algorithm: string): readonly Correction[] {
  const kinds = eventKinds[algorithm];
  const sampled = new Map<number, ConsoleEvent[]>();
  return events.flatMap((event, i): readonly Correction[] => {
    const own = sampled.get(event.node) ?? [];
    if (event.kind === `${algorithm}.sampled`) sampled.set(event.node, [...own, event]);
    if (kinds === undefined || (event.kind !== kinds.result && event.kind !== kinds.refusal)) return [];
    sampled.delete(event.node);
    if (event.kind === kinds.refusal) return [{ event, samples: [], sizeUs: 0 }];
    const count = kinds.countOf(event);
    // The first samples may be older than the events.
    if (own.length < count) return [];
    const samples = own.slice(own.length - count);
    const moves =
      algorithm === 'berkeley'
        ? [0, ...samples.map(({ offset }) => Number(offset))].map((us) => Number(event.average) - us)
        : [Number(event.by)];
    const [compared, adjusted] = ['cristian.compared', 'berkeley.adjusted'].map((wanted) =>
      events.slice(i, i + maxEventsBetween).find(({ kind, node }) => kind === wanted && node === event.node),
    );
    return [{ event, samples, compared, adjusted, sizeUs: Math.max(...moves.map(Math.abs)) }];
  });
}

/** A snapshot shows a jump within this time, but a correction can come sooner. */
const maxSnapshotLagUs = 500_000;

/** When the clocks last moved apart. */
export function lastApartUs({ events, highlights }: Pick<Store, 'events' | 'highlights'>, atUs: number): number {
  const shownUs = highlights.convergences.at(atUs)?.fromUs ?? 0;
  return (
    events.between(shownUs - maxSnapshotLagUs, shownUs).find(({ kind }) => kind === 'clock.fault')?.trueUs ?? shownUs
  );
}

/**
 * Returns the last correction, unless a recent one was large. A node counts an adjustment that it has not finished as
 * done, so the corrections after a large one are tiny, and would not explain why the clocks still move. `isLast` asks
 * for the last one in any case. Of several small corrections, that of `preferred` is taken.
 */
export function findCorrection(
  { events, highlights, setups }: Pick<Store, 'events' | 'highlights' | 'setups'>,
  { nodes }: Pick<StateView, 'nodes'>,
  algorithm: string,
  atUs: number,
  { preferred, isLast = false }: { readonly preferred?: number | undefined; readonly isLast?: boolean } = {},
): Correction | undefined {
  const fromUs = Math.max(lastApartUs({ events, highlights }, atUs), setups.lastUs('clock', atUs));
  const { togetherUs = 0 } = highlights.convergences.at(atUs) ?? {};
  const isApart = togetherUs === null || togetherUs > atUs;
  const sinceUs = Math.min(atUs - lookBackUs.inSync, isApart ? Math.max(fromUs, atUs - lookBackUs.apart) : atUs);
  const all = correctionsIn(events.between(sinceUs, atUs), algorithm).filter(({ event }) =>
    nodes.some(({ id, up }) => id === event.node && up),
  );
  const last = all.at(-1);
  if (last === undefined || (isRefusal(last) && algorithm === 'berkeley')) return last;
  // A large correction from before the clocks last moved apart, or before a switch, does not explain the present.
  const large = isLast ? [] : all.filter((one) => isLarge(one) && one.event.trueUs >= fromUs);
  // The corrections that follow one fault come within a few periods.
  const latest = large.filter(({ event }) => event.trueUs > (large.at(-1)?.event.trueUs ?? 0) - 5_000_000);
  const largestUs = Math.max(...latest.map(({ sizeUs }) => sizeUs));
  return (
    latest.findLast(({ sizeUs }) => sizeUs > largestUs / 2) ??
    all.findLast(({ event }) => event.node === preferred && event.trueUs > last.event.trueUs - 5_000_000) ??
    last
  );
}
