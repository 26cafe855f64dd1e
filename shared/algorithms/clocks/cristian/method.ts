/**
 * The method by which a client follows the server's clock: that of the paper, or a fitted line
 * (`shared/algorithms/clocks/cristian/fitted/`). `cristian` chooses the method once, from the discipline.
 */
import type { Effect, Reading } from '../../../core/protocol.ts';
import type { Duration, RawTime } from '../../../core/time.ts';
import { resetFrequency } from '../correction.ts';
import type { DisciplineDescriptor } from '../disciplines/descriptor.ts';
import { disciplines } from '../disciplines/index.ts';
import { type Estimate, exactAssumptions, type Sample, type Samples } from './estimators.ts';
import type { Reply } from './messages.ts';
import { type Conclusion, concludeFromEstimate } from './safeguards/reading.ts';
import type { Config, Cristian, State } from './types.ts';

export interface Method {
  /** What a client keeps of its clock when the leader or its term changes. */
  readonly holdoverOf: (state: State, now: Reading) => State['holdover'];
  /** The effects when a node learns of a leader. */
  readonly beginTerm: (now: Reading) => readonly Effect<Cristian>[];
  /** The time from one request to the next, or `undefined` if the next request follows the reply at once. */
  readonly requestSpacing: (state: State) => Duration | undefined;
  /** Stores what the method needs from a reply, beyond its sample. */
  readonly recordExchange: (state: State, sample: Sample, reply: Reply, departed: RawTime, now: Reading) => State;
  /** Whether a reading that still lacks a reply at the end of its period is completed with the samples that it has. */
  readonly usesUnfinishedReading: boolean;
  /** The result of a reading. `newest` is its last reply. */
  readonly conclude: (state: State, samples: Samples, newest: Reply, now: Reading) => Conclusion;
  /**
   * How a leader that has just started reads the members' clocks, and whether it adopts their rate as well as their
   * time.
   */
  readonly adoption: { readonly discipline: DisciplineDescriptor; readonly adoptsRate: boolean };
}

export interface ConfigWithMethod extends Config {
  readonly method: Method;
}

/** The paper's method uses only the samples of one reading, and corrects no rate. */
export const paperMethod = (
  config: Config,
  estimateServerClock: (config: Config, state: State, samples: Samples) => Estimate | undefined,
): Method => ({
  holdoverOf: () => undefined,
  beginTerm: resetFrequency,
  requestSpacing: () => undefined,
  recordExchange: (state) => state,
  usesUnfinishedReading: false,
  conclude: (state, samples, newest, now) =>
    concludeFromEstimate(
      estimateServerClock(config, state, samples),
      samples,
      newest,
      state.sync,
      now,
      exactAssumptions(config.rho, state.leastDelay),
    ),
  adoption: { discipline: disciplines.strip, adoptsRate: false },
});
