/**
 * Excludes peers with persistently faulty clocks from the average, like the `timed` daemon of Gusella and Zatti.
 *
 * A clock that is certainly further than gamma from the average in three consecutive rounds is excluded. It is
 * readmitted after five good rounds. A frozen clock is excluded at once. Excluded peers still receive adjustments.
 */
import type { NodeId } from '../../../../core/protocol.ts';
import { type Duration, magnitude, minus, type RawTime } from '../../../../core/time.ts';

interface PeerOffset {
  readonly of: NodeId;
  readonly offset: Duration;
  readonly error: Duration;
}

/** When a poll left and arrived, on the two raw clocks, and whether an earlier poll arrived at the same reading. */
export interface LastReport {
  readonly origin: RawTime;
  readonly arrived: RawTime;
  readonly hasStopped: boolean;
}

export const compareReports = (
  before: LastReport | undefined,
  { origin, arrived }: Omit<LastReport, 'hasStopped'>,
): LastReport => ({
  origin,
  arrived,
  hasStopped: before?.arrived === arrived && (before.hasStopped || before.origin !== origin),
});

export type ExclusionReason = 'beyond-gamma' | 'frozen';

export interface Trust {
  /** The number of consecutive rounds beyond gamma, and within gamma. */
  readonly strikes: number;
  readonly good: number;
  readonly excluded: ExclusionReason | undefined;
}

/** One record for each peer that was read in a successful round. Peers without a record are trusted. */
export type Trusts = ReadonlyMap<NodeId, Trust>;

export type ExclusionEvent =
  | {
      readonly kind: 'berkeley.excluded';
      readonly of: NodeId;
      readonly offset: Duration;
      readonly why: ExclusionReason;
    }
  | { readonly kind: 'berkeley.readmitted'; readonly of: NodeId; readonly offset: Duration };

const strikesToExclude = 3;
const goodRoundsToReadmit = 5;
const initialTrust: Trust = { strikes: 0, good: 0, excluded: undefined };

export const isExcluded = (trusts: Trusts, id: NodeId): boolean => trusts.get(id)?.excluded !== undefined;

/**
 * Updates the record of each peer that was read in a round that agreed on `average`. `since` is the time since the
 * previous successful round, whose adjustments brought every peer into sync with the coordinator.
 */
export function updateTrusts(
  trusts: Trusts,
  readings: readonly PeerOffset[],
  average: Duration,
  gamma: Duration,
  since: Duration | undefined,
  lastReports: ReadonlyMap<NodeId, LastReport>,
): Trusts {
  const next = new Map(trusts);
  for (const { of, offset, error } of readings) {
    const before = trusts.get(of);
    const isBehind = before !== undefined && since !== undefined && offset - average + error < -since / 2;
    // A clock that has jumped back is behind too. A paused node also reads several polls at the same time.
    const frozen = isBehind && lastReports.get(of)?.hasStopped === true;
    const good = magnitude(minus(offset, average)) <= gamma + error;
    if (frozen) next.set(of, { strikes: strikesToExclude, good: 0, excluded: 'frozen' });
    else if (good) next.set(of, recordGoodRound(before ?? initialTrust));
    else next.set(of, recordBadRound(before ?? initialTrust));
  }
  return next;
}

function recordBadRound(t: Trust): Trust {
  const strikes = t.strikes + 1;
  return { strikes, good: 0, excluded: t.excluded ?? (strikes >= strikesToExclude ? 'beyond-gamma' : undefined) };
}

function recordGoodRound(t: Trust): Trust {
  const good = t.good + 1;
  return { strikes: 0, good, excluded: good < goodRoundsToReadmit ? t.excluded : undefined };
}

/** The events for the peers that this round excluded or readmitted. */
export function exclusionEvents(
  before: Trusts,
  after: Trusts,
  readings: readonly PeerOffset[],
): readonly ExclusionEvent[] {
  return readings.flatMap(({ of, offset }): readonly ExclusionEvent[] => {
    const previous = before.get(of)?.excluded;
    const current = after.get(of)?.excluded;
    if (previous === current) return [];
    return [
      current === undefined
        ? { kind: 'berkeley.readmitted', of, offset }
        : { kind: 'berkeley.excluded', of, offset, why: current },
    ];
  });
}
