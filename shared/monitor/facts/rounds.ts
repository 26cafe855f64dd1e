/** What the leader recorded of each Berkeley round. The lessons and the steps only lay it out. */
import type { ConsoleEvent, ConsoleEventOf } from './records.ts';

export interface RecordedRound {
  readonly event: ConsoleEventOf<'berkeley.round-finished'>;
  /** The clocks that the leader read, and its own, in the order of their ids. */
  readonly clocks: readonly ReadClock[];
}

interface ReadClock {
  readonly id: number;
  /** The offset from the leader. */
  readonly us: number;
  readonly roundTripUs: number;
  readonly isLeftOut: boolean;
}

/** Omits a round whose readings are not all among the events. */
export function roundsIn(events: readonly ConsoleEvent[]): readonly RecordedRound[] {
  const sampled = new Map<number, readonly ConsoleEventOf<'berkeley.sampled'>[]>();
  return events.flatMap((event): readonly RecordedRound[] => {
    const own = sampled.get(event.node) ?? [];
    if (event.kind === 'berkeley.sampled') sampled.set(event.node, [...own, event]);
    if (event.kind !== 'berkeley.round-finished') return [];
    sampled.delete(event.node);
    // The leader records its readings directly before their result.
    const readings = [...own, { of: event.node, offset: 0, roundTrip: 0 }].slice(-event.heard);
    if (readings.length < event.heard) return [];
    // Without `counted`, only the clocks from which the rule chose are known.
    const counted = event.counted?.map(({ of }) => of) ?? event.averaged;
    const clocks = readings.map(({ of, offset, roundTrip }) => ({
      id: of,
      us: offset,
      roundTripUs: roundTrip,
      isLeftOut: !counted.includes(of),
    }));
    return [{ event, clocks: clocks.sort((a, b) => a.id - b.id) }];
  });
}
