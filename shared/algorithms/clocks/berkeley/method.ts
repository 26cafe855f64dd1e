/**
 * The method by which the coordinator reads the clocks: that of the paper, or fitted lines
 * (`shared/algorithms/clocks/berkeley/fitted/`). `berkeley` chooses the method once, from the discipline.
 */
import { type Effect, type NodeId, type Reading, type Step, unchanged } from '../../../core/protocol.ts';
import { type Duration, none, type Ppm, ppm, type RawTime } from '../../../core/time.ts';
import { resetFrequency } from '../correction.ts';
import type { FittedEvent } from '../disciplines/index.ts';
import type { SyncState } from '../sync-state.ts';
import { maxRelativeDrift, maxRemoteRate, rhoOnOwnClock } from '../sync-state.ts';
import type { Adjust, Report } from './messages.ts';
import type { Berkeley, Config, Gathering, PeerReading, State, Voter } from './types.ts';

export interface Method {
  /** What a node keeps, and does, when it learns of a leader. `sync` is its state under that leader. */
  readonly beginTerm: (
    sync: SyncState,
    now: Reading,
  ) => { readonly holdover: State['holdover']; readonly effects: readonly Effect<Berkeley>[] };
  /** Stores what the method needs from a report, beyond the minimum delays. */
  readonly recordReport: (state: State, from: NodeId, report: Report, departed: RawTime, now: Reading) => State;
  readonly readPeers: (state: State, gathering: Gathering, now: Reading) => Measurement;
  /**
   * Whether the coordinator now spaces its probes over the whole period. Such a spread round ends when the next one
   * starts.
   */
  readonly spreadsProbes: (state: State) => boolean;
  /** Called at the end of each round. It does nothing unless the probes are spread. */
  readonly startSpreadRound: (state: State, now: Reading) => Step<Berkeley>;
  readonly sendNextProbe: (state: State, now: Reading) => Step<Berkeley>;
}

export interface ConfigWithMethod extends Config {
  readonly method: Method;
}

/** What a round has measured. */
export interface Measurement {
  readonly readings: readonly PeerReading[];
  /** Whether the coordinator has missed rounds of its peers, and so takes the group's time from these readings. */
  readonly isAdopting: boolean;
  /** The offset with which the coordinator votes, given those of the peers that have a vote. */
  readonly ownOffset: (peerOffsets: readonly Duration[]) => Duration;
  readonly planRates: (voters: readonly Voter[]) => Rates;
  /** The events to emit and the records to keep, if the round succeeds. */
  readonly events: readonly FittedEvent[];
  readonly followed: State['followed'];
}

export interface Rates {
  /** The rate at which all clocks are to run, relative to the coordinator's raw clock. */
  readonly common: Ppm;
  /** The fields of an adjustment that depend on rates. The coordinator slews its own clock at up to `limit`. */
  readonly forPeer: (reading: PeerReading, limit: Ppm) => Pick<Adjust, 'frequency' | 'steady' | 'limit'>;
}

/** A peer's bound grows by 2 rho and `limit`, on its own clock. So `limit` includes what a slow clock would miss. */
function keepRates({ rho }: Config): Rates {
  const ownRho = rhoOnOwnClock(rho);
  const missed = maxRelativeDrift(ownRho) - maxRelativeDrift(rho);
  // Students read this number in transcripts, so it is rounded up to one decimal.
  const widen = (limit: Ppm): Ppm => ppm(Math.ceil(10 * (maxRemoteRate(limit, ownRho) + missed)) / 10);
  return { common: ppm(0), forPeer: (_, limit) => ({ frequency: ppm(0), steady: null, limit: widen(limit) }) };
}

/** The paper's method remembers no reading between rounds, and corrects no rate. */
export const paperMethod = (
  config: Config,
  estimateOffsets: (config: Config, gathering: Gathering, now: Reading) => readonly PeerReading[],
): Method => ({
  beginTerm: (_, now) => ({ holdover: undefined, effects: resetFrequency(now) }),
  recordReport: (state) => state,
  readPeers: ({ followed }, gathering, now) => ({
    readings: estimateOffsets(config, gathering, now),
    isAdopting: false,
    ownOffset: () => none,
    planRates: () => keepRates(config),
    events: [],
    followed,
  }),
  spreadsProbes: () => false,
  startSpreadRound: unchanged,
  sendNextProbe: unchanged,
});
