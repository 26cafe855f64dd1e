/** What is said of a lock beside its paper: whose it is, what it sends, what it rests on, and what an entry costs. */
import type { Assumption } from '../model/assumptions.ts';
import type { Descriptor } from '../model/descriptor.ts';
import type { Lock } from './lock.ts';
import type { LockOptions } from './options.ts';

/** Safety: no two are inside at once, over perfect links. Liveness: a process that wants to enter does in the end. */
export interface About extends Descriptor {
  /** How it lets one in at a time, in half a sentence. */
  readonly idea: string;
  /** Whose word lets a process in: everyone's who is asked, a coordinator's, or that of a token. */
  readonly by: 'permission' | 'coordinator' | 'token';
  /** Who talks to whom, where that is fixed by design. */
  readonly topology?: 'ring' | 'tree' | 'quorums';
  /** What else is said, so that a token is not lost: counted apart. */
  readonly upkeep?: readonly string[];
  /** What an entry costs among `n` processes. */
  readonly cost: (n: number, options: CostOptions) => Cost;
  /** One message serves several requests, so that only all entries together have a cost. */
  readonly pooled?: true;
  /** What it promises beyond exclusion and progress: entries in the order of their requests, or that each other passes a waiting process once at most. */
  readonly fairness?: 'request-order' | 'bounded-bypass';
  /** It can do without a process that is suspected, where it is told to (`onCrash`). */
  readonly mayPassOver?: true;
  /** The algorithm, with what lies beside its paper: how it begins anew where a coordinator, an arbiter or a token is new. */
  lock(options: LockOptions): Lock<unknown, { readonly kind: string }>;
}

/** Whatever happens to a cluster may keep a process waiting until it is got over. */
export const calm = [
  'no-long-pause',
  'accurate-detector',
  'no-loss',
  'stable-membership',
  'one-coordinator',
  'stable-leader',
  'bounded-delay',
] as const satisfies readonly Assumption[];

export interface CostOptions {
  readonly tree: LockOptions['tree'];
  /** Of Maekawa's, with oneself. */
  readonly quorum: number;
  /** The coordinator itself enters; where that is left out, it does so as often as everyone else. */
  readonly coordinator?: boolean;
}

/** In messages delivered, those to oneself being none. */
export interface Cost {
  readonly least: number;
  readonly most: number;
  /** Whether the limits hold for each entry, or for their mean. */
  readonly each: boolean;
  /** The only two numbers that an entry may cost, or the only one. */
  readonly exactly?: readonly number[];
  /** Means over all members, where there is a form: at light load, with hardly ever two at a time, and in a crowd, with everyone always. */
  readonly light?: number;
  readonly saturated?: number;
}

export const exact = (messages: number): Cost => ({
  least: messages,
  most: messages,
  each: true,
  exactly: [messages],
  light: messages,
  saturated: messages,
});

/** Where a coordinator is asked: REQUEST, GRANT and RELEASE, and nothing where it asks itself. */
export function coordinated(n: number, { coordinator }: CostOptions): Cost {
  if (coordinator !== undefined) return exact(coordinator ? 0 : 3);
  const mean = (3 * (n - 1)) / n;
  return { least: 0, most: 3, each: true, exactly: [0, 3], light: mean, saturated: mean };
}
