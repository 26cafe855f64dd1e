/** The assumptions of each invariant, beyond those in the algorithm's descriptor. A verdict names the first one in the list that was broken. */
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
 * Fair-loss links do not remove duplicates, or messages from before a restart. One such message can corrupt the state of a lock permanently. `more`
 * lists the other link faults that the invariant cannot survive. Returns undefined for perfect links, which explain no violation.
 */
export const linkFaultCause = ({ links }: Pick<MutexConfig, 'links'>, at: TrueTime, more: readonly Assumption[] = []): Cause | undefined =>
  links === 'fair-loss' ? { at, since: 0 as TrueTime, assumptions: [...more, 'no-duplication', 'no-restart'] } : undefined;

/** The assumptions of a lock switch: the new lock opens only after all nodes have left the old one, except those treated as crashed. */
export const switchAssumptions: readonly Assumption[] = ['no-long-pause', 'accurate-detector', 'stable-membership', 'no-loss', 'one-coordinator'];

/** The assumptions of a failure detector. Silence has other causes than a crash, and a recent start or stop takes time to detect. */
export const detectorAssumptions: readonly Assumption[] = ['no-long-pause', 'no-loss', 'bounded-delay', 'stable-membership'];

/** The assumptions of all clock algorithms: members and devices run different ones, and a clock segment does not record which one set it. */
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
