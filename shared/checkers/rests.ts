/** On what rules rest, beside what each algorithm says of itself. The first that was broken is named. */
import { clockRules } from '../clocks/index.ts';
import type { MutexConfig } from '../locks/config.ts';
import { locks } from '../locks/index.ts';
import type { Assumption } from '../model/assumptions.ts';
import type { TrueTime } from '../time.ts';
import type { Cause } from './breaches.ts';

interface Rests {
  readonly safety: readonly Assumption[];
  readonly liveness: readonly Assumption[];
}

/** Where a suspicion is taken for a crash, safety rests on the failure detector as well. */
export function restsOf({ algorithm, onCrash }: Pick<MutexConfig, 'algorithm' | 'onCrash'>): Rests {
  const { safety, liveness } = locks[algorithm];
  return { safety: onCrash === 'suspect' ? ['all-permissions', ...safety] : safety, liveness };
}

/**
 * Over fair-loss links nothing removes duplicates, or messages from before a restart. One such message can corrupt
 * the state of a lock for good. `more` lists the other link faults that the invariant cannot survive. Perfect links excuse nothing.
 */
export const linkFaults = ({ links }: Pick<MutexConfig, 'links'>, at: TrueTime, more: readonly Assumption[] = []): Cause | undefined =>
  links === 'fair-loss' ? { at, since: 0 as TrueTime, rests: [...more, 'no-duplication', 'no-restart'] } : undefined;

/** Before a lock opens that was switched on, everybody has left the one before, apart from those who are taken for crashed. */
export const switching: readonly Assumption[] = ['no-long-pause', 'accurate-detector', 'stable-membership', 'no-loss', 'one-coordinator'];

/** What silence may come from, beside a crash; and who has come or gone a moment ago is still to be noticed. */
export const detectors: readonly Assumption[] = ['no-long-pause', 'no-loss', 'bounded-delay', 'stable-membership'];

/** Members and devices run different rules at once, and a clock's line does not say by which it was set. */
const bound = [...new Set(Object.values(clockRules).flatMap(({ safety }) => safety))];
export const clocks = {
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
