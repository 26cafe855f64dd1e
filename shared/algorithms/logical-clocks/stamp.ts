/** The timestamps of an event on all three logical clocks. */
import type { ClockTime } from '../../core/time.ts';
import * as hybrid from './hybrid.ts';
import type { LamportTime } from './lamport.ts';
import type { VectorTime } from './vector.ts';

export interface Stamp {
  readonly lamport: LamportTime;
  readonly vector: VectorTime;
  readonly hybrid: hybrid.HybridTime;
}

/** The timestamps before a node's first event, when its clock reads `clock`. */
export const initialStamp = (clock: ClockTime): Stamp => ({ lamport: 0, vector: {}, hybrid: hybrid.origin(clock) });
