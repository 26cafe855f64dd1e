/** What is said of a clock rule beside its paper: whose it is, what it sends, what its bounds rest on, and what a round costs. */
import type { Assumption } from '../model/assumptions.ts';
import type { Descriptor } from '../model/descriptor.ts';

/**
 * Safety: a clock is where it is claimed to be. Liveness: it is corrected in the end.
 * Any message may be lost, and none is sent again: a time that is repeated is a wrong time.
 */
export interface About extends Descriptor {
  /** Messages delivered in one round or reading with `others` nodes, each asked `probes` times. */
  readonly cost: (others: number, probes: number) => number;
}

/** What the error bound of a remote reading rests on (Cristian 1989): rates within rho of each other, and frames that take at least what is assumed. */
export const remoteReading: readonly Assumption[] = ['honest-clocks', 'continuous-clocks', 'bounded-drift', 'least-delay'];
