/**
 * The assumptions of each invariant, in addition to those that the algorithm declares in its descriptor. A verdict
 * names the first assumption in the list that was broken.
 */
import { clockAlgorithms } from '../algorithms/clocks/index.ts';
import type { MutexConfig } from '../algorithms/locks/config.ts';
import { locks } from '../algorithms/locks/index.ts';
import type { Assumption } from '../core/assumptions.ts';

interface LockAssumptions {
  readonly safety: readonly Assumption[];
  readonly liveness: readonly Assumption[];
}

/** If a suspected peer is treated as crashed, safety also depends on the failure detector. */
export function assumptionsOf({ algorithm, onCrash }: Pick<MutexConfig, 'algorithm' | 'onCrash'>): LockAssumptions {
  const { safety, liveness } = locks[algorithm];
  return { safety: onCrash === 'suspect' ? ['all-permissions', ...safety] : safety, liveness };
}

/** A lock that asks for permissions needs no leader. A user's program may. */
export const needsLeader = ({ algorithm }: Pick<MutexConfig, 'algorithm'>): boolean =>
  locks[algorithm].basis !== 'permission' || algorithm === 'program';

const leaderAssumptions: readonly Assumption[] = ['one-coordinator', 'stable-leader'];

/** The assumptions that can explain a wait that is too long. */
export const waitAssumptionsOf = (lock: Pick<MutexConfig, 'algorithm'>): readonly Assumption[] =>
  locks[lock.algorithm].liveness.filter((assumption) => needsLeader(lock) || !leaderAssumptions.includes(assumption));

/**
 * The assumptions from whose failure a lock never recovers, for one invariant. On perfect links there is none.
 * Fair-loss links may deliver a duplicate, a message from before a restart, or messages in the wrong order, and one
 * such message can corrupt the state of a lock for good.
 */
export function lastingAssumptionsOf(
  { algorithm, links }: Pick<MutexConfig, 'algorithm' | 'links'>,
  invariant: string,
): readonly Assumption[] {
  if (links === 'perfect' || invariant === 'mutex.entries') return [];
  // Lamport's lock needs the order, but a later request does not depend on an earlier one. The other two are safe in
  // any order.
  const ofExclusion: readonly Assumption[] = ['lamport', 'ricart-agrawala', 'roucairol-carvalho'].includes(algorithm)
    ? []
    : ['fifo'];
  const more: Readonly<Record<string, readonly Assumption[]>> = {
    'mutex.exclusion': ofExclusion,
    'ledger.value': ofExclusion,
    'mutex.progress': ['no-loss', 'fifo'],
    'mutex.votes': ['fifo'],
    'mutex.order': ['no-loss', 'fifo'],
  };
  return [...(more[invariant] ?? []), 'no-duplication', 'no-restart'];
}

/**
 * The assumptions of a change from one lock algorithm to another. The new lock admits nodes only after all nodes have
 * left the old lock, except those treated as crashed.
 */
export const switchAssumptions: readonly Assumption[] = [
  'no-long-pause',
  'accurate-detector',
  'stable-membership',
  'no-loss',
  'one-coordinator',
];

/**
 * The assumptions of a failure detector. A peer can be silent without having crashed, and a recent start or stop takes
 * time to detect.
 */
export const detectorAssumptions: readonly Assumption[] = [
  'no-long-pause',
  'no-loss',
  'bounded-delay',
  'stable-membership',
];

/**
 * The assumptions of all clock algorithms together. Members and devices run different algorithms, and a `clock.line`
 * event does not record which algorithm set the clock.
 */
const bound = [...new Set(Object.values(clockAlgorithms).flatMap(({ safety }) => safety))];
const progress = [
  'no-crash',
  'stable-leader',
  'no-loss',
  'bounded-delay',
  'no-long-pause',
  'accurate-detector',
  'agreeing-clocks',
  'bounded-drift',
  'continuous-clocks',
] as const;
export const clockAssumptions = {
  bound,
  steady: [...bound, 'steady-rates'],
  monotonic: ['continuous-clocks'],
  progress,
  convergence: [...progress, 'honest-clocks', 'least-delay'],
  average: ['guarded-average'],
} as const satisfies Readonly<Record<string, readonly Assumption[]>>;
