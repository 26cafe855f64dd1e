/**
 * How a decided correction reaches the clock: slowly, or at once, or not at all.
 *
 * Time should never jump under a program that reads it. So a correction is slewed in, except early after the start, when the clock
 * may be hopelessly wrong and nobody has relied on it yet. A leader that others may follow is never stepped: whatever they
 * claim of its clock would be false at once.
 */
import type { Adjustment, Reading } from '../protocol.ts';
import { type Duration, magnitude, milliseconds, none, type Ppm, ppm, seconds } from '../time.ts';
import type { Discipline } from './disciplines/index.ts';
import type { SyncState } from './sync-state.ts';

/** How fast corrections may be made, and when they may be made at once. */
export interface CorrectionPolicy {
  readonly follower: Ppm;
  /** A leader that others follow must not run away from them. */
  readonly leader: Ppm;
  readonly stepAbove: Duration;
  /** Only the first few corrections may be steps; afterwards time never jumps. */
  readonly stepsWithin: number;
}

export const defaultPolicy: CorrectionPolicy = { follower: ppm(50_000), leader: ppm(500), stepAbove: milliseconds(100), stepsWithin: 3 };

/** Beyond this a correction after the first few is not believed. */
const panic = seconds(1000);
/** Nor is one of the first few beyond a day: clocks of this lab start at most two hours apart. */
const panicWhileEarly = seconds(24 * 3_600);

export const beyondPanicLimit = 'a correction beyond the panic limit was refused';

/** How a correction of `by` is to be made; `undefined` where it is too large to be believed. */
export function correction(s: SyncState, by: Duration, policy: CorrectionPolicy): Adjustment | undefined {
  const early = s.updates < policy.stepsWithin;
  if (magnitude(by) > panicWhileEarly) return undefined;
  if (s.leading) {
    // Nobody follows a leader before its first round is completed; afterwards others do, and it must not run away from them.
    if (s.status !== 'synchronized' && early) return { how: 'step', by };
    return magnitude(by) > panic ? undefined : { how: 'slew', by, rate: policy.leader };
  }
  if (early && magnitude(by) > policy.stepAbove) return { how: 'step', by };
  if (!early && magnitude(by) > panic) return undefined;
  return { how: 'slew', by, rate: policy.follower };
}

/** The same correction, and a clock that gains on its raw one by `frequency` from then on. */
export const steered = (adjustment: Adjustment, frequency: Ppm, now: Pick<Reading, 'frequency'>): Adjustment =>
  frequency === now.frequency ? adjustment : { ...adjustment, frequency };

/** A clock that is run by offsets alone has no frequency: what another discipline gave it is given up. */
export const unsteered = (discipline: Discipline, now: Pick<Reading, 'frequency'>) =>
  discipline !== 'offset' || now.frequency === 0
    ? []
    : [{ kind: 'adjust-clock', adjustment: { how: 'slew', by: none, rate: defaultPolicy.follower, frequency: ppm(0) } } as const];
