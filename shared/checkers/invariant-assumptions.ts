/**
 * The assumptions of each invariant, in addition to those that the algorithm declares in its descriptor. A verdict names the first assumption in the
 * list that was broken.
 */
import { clockAlgorithms } from '../clocks/index.ts';
import type { MutexConfig } from '../locks/config.ts';
import { locks } from '../locks/index.ts';
import type { Assumption } from '../model/assumptions.ts';
import type { TrueTime } from '../time.ts';
import type { Cause } from './broken-assumptions.ts';

interface LockAssumptions {
  readonly safety: readonly Assumption[];
  readonly liveness: readonly Assumption[];
}

/** If a suspected peer is treated as crashed, safety also depends on the failure detector. */
export function assumptionsOf({ algorithm, onCrash }: Pick<MutexConfig, 'algorithm' | 'onCrash'>): LockAssumptions {
  const { safety, liveness } = locks[algorithm];
  return { safety: onCrash === 'suspect' ? ['all-permissions', ...safety] : safety, liveness };
}

/**
 * Fair-loss links may lose and reorder messages. They may also deliver a duplicate, or a message from before a restart, and one such message can
 * corrupt the state of a lock permanently. `more` lists the other link faults that the invariant cannot survive. Returns undefined for perfect links,
 * which explain no violation.
 */
export const linkFaultCause = ({ links }: Pick<MutexConfig, 'links'>, at: TrueTime, more: readonly Assumption[] = []): Cause | undefined =>
  links === 'fair-loss' ? { at, since: 0 as TrueTime, assumptions: [...more, 'no-duplication', 'no-restart'] } : undefined;

/**
 * The assumptions of a change from one lock algorithm to another. The new lock admits nodes only after all nodes have left the old lock, except those
 * treated as crashed.
 */
export const switchAssumptions: readonly Assumption[] = ['no-long-pause', 'accurate-detector', 'stable-membership', 'no-loss', 'one-coordinator'];

/** The assumptions of a failure detector. A peer can be silent without having crashed, and a recent start or stop takes time to detect. */
export const detectorAssumptions: readonly Assumption[] = ['no-long-pause', 'no-loss', 'bounded-delay', 'stable-membership'];

/**
 * The assumptions of all clock algorithms together. Members and devices run different algorithms, and a `clock.line` event does not record which
 * algorithm set the clock.
 */
const bound = [...new Set(Object.values(clockAlgorithms).flatMap(({ safety }) => safety))];
export const clockAssumptions = {
  bound,
  steady: [...bound, 'steady-rates'],
  monotonic: ['continuous-clocks'],
  progress: [
    'no-crash',
    'stable-leader',
    'no-loss',
    'bounded-delay',
    'no-long-pause',
    'accurate-detector',
    'agreeing-clocks',
    'bounded-drift',
    'continuous-clocks',
  ],
  average: ['guarded-average'],
} as const satisfies Readonly<Record<string, readonly Assumption[]>>;
