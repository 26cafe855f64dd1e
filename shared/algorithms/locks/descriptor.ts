/** The descriptor of a lock: its publication, its messages, its assumptions and its message cost. */
import type { Assumption } from '../../core/assumptions.ts';
import type { Descriptor } from '../../core/descriptor.ts';
import type { Duration } from '../../core/time.ts';
import type { Explanation } from './explanation.ts';
import type { Lock } from './lock.ts';
import type { LockOptions } from './options.ts';

/**
 * For a lock, safety is mutual exclusion over links that deliver each message once and in order. Liveness is no
 * starvation: every request eventually leads to an entry.
 */
export interface LockDescriptor extends Descriptor {
  /** The idea of the algorithm in half a sentence, used in scenario titles. */
  readonly idea: string;
  /** The textbook's cost of one entry among `n` processes. It completes the sentence "an entry costs ...". */
  readonly costInWords: (n: number) => string;
  /** What allows a node to enter: the permission of its peers, the grant of a coordinator, or a token. */
  readonly basis: 'permission' | 'coordinator' | 'token';
  /** The communication structure, if the algorithm has a fixed one. */
  readonly topology?: 'ring' | 'tree' | 'quorums';
  /** The message kinds that find and replace a lost token. They do not count towards the message cost. */
  readonly upkeep?: readonly string[];
  /**
   * The longest time for which the lock's own timers can keep a request waiting, among `n` nodes of which `down` have
   * crashed. Critical sections and message delays come on top. Absent if no timer ever delays a request.
   */
  readonly maxWait?: (options: LockOptions, n: number, down: number) => Duration;
  /** The message cost of an entry among `n` nodes. */
  readonly cost: (n: number, options: CostOptions) => Cost;
  /** One message may serve several requests, so only the mean cost over all entries is defined. */
  readonly pooled?: true;
  /**
   * The fairness guarantee. `request-order`: nodes enter in timestamp order. `bounded-bypass`: each other node
   * overtakes a waiting node at most once.
   */
  readonly fairness?: 'request-order' | 'bounded-bypass';
  /**
   * The picture of Step through, if it is not the space-time diagram. `queue`: the leader grants in order of arrival.
   * `timestamps`: a node defers its reply while it is inside or has an earlier request.
   */
  readonly picture?: 'queue' | 'token-on-ring' | 'timestamps';
  /** The lock can skip a suspected peer if `onCrash` is `suspect`. */
  readonly maySkipSuspects?: true;
  /** Says who waits for what. Without it, the views say only who has asked, for how long, and who is down. */
  readonly explanation?: Explanation;
  /**
   * Creates the lock: the published algorithm, wrapped in the code that handles a new coordinator, a restarted voter or
   * a lost token.
   */
  lock(options: LockOptions): Lock<unknown, { readonly kind: string }>;
}

/**
 * The liveness assumptions of every lock. If one is broken, for example by a pause or a lost message, a node may have
 * to wait until the cluster has recovered.
 */
export const stableCluster = [
  'no-long-pause',
  'accurate-detector',
  'no-loss',
  'stable-membership',
  'one-coordinator',
  'stable-leader',
  'bounded-delay',
] as const satisfies readonly Assumption[];

/**
 * How long the search for a lost token waits. A follower asks for a search after four retry intervals, the leader
 * repeats its question after four more, and a second search confirms the loss.
 */
export const tokenSearchTime = ({ resend }: LockOptions): Duration => (9 * resend) as Duration;

export interface CostOptions {
  readonly tree: LockOptions['tree'];
  /** The size of Maekawa's quorum, including the node itself. */
  readonly quorum: number;
  /**
   * Whether the entering node is the coordinator. If omitted, the coordinator is assumed to enter as often as any other
   * node.
   */
  readonly coordinator?: boolean;
}

/** Messages delivered per entry, from `least` to `most`. Messages from a node to itself do not count. */
export interface Cost {
  readonly least: number;
  readonly most: number;
  /** True if the limits hold for each entry, false if they hold for the mean. */
  readonly each: boolean;
  /** The only possible costs of an entry, if there are just one or two. */
  readonly exactly?: readonly number[];
  /**
   * The mean cost over all nodes, if a formula is known. `light`: requests rarely overlap. `saturated`: all nodes are
   * always requesting.
   */
  readonly light?: number;
  readonly saturated?: number;
}

export const exactCost = (messages: number): Cost => ({
  least: messages,
  most: messages,
  each: true,
  exactly: [messages],
  light: messages,
  saturated: messages,
});

/** The cost of a central lock: REQUEST, GRANT and RELEASE, or zero if the coordinator itself enters. */
export function coordinatorCost(n: number, { coordinator }: CostOptions): Cost {
  if (coordinator !== undefined) return exactCost(coordinator ? 0 : 3);
  const mean = (3 * (n - 1)) / n;
  return { least: 0, most: 3, each: true, exactly: [0, 3], light: mean, saturated: mean };
}

/**
 * Only a descriptor knows where its algorithm lies inside its wrappers, so it must apply a mutant itself. This throws
 * if it does not, because the mutant would seem to have escaped the checkers.
 */
export function createLock(descriptor: LockDescriptor, options: LockOptions): Lock<unknown, { readonly kind: string }> {
  const { plant } = options;
  if (plant === undefined) return descriptor.lock(options);
  let isPlanted = false;
  const lock = descriptor.lock({
    ...options,
    plant(name, algorithm) {
      isPlanted ||= name === descriptor.name;
      return plant(name, algorithm);
    },
  });
  if (isPlanted) return lock;
  throw new Error(
    `The mutant was not applied: the lock's descriptor must call plant('${descriptor.name}', algorithm).`,
  );
}
