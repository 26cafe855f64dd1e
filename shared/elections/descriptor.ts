/** What is said of an election beside its paper: whose it is, what it sends, what it rests on, and what it costs. */
import type { Assumption } from '../model/assumptions.ts';
import type { Descriptor } from '../model/descriptor.ts';
import type { Duration } from '../time.ts';
import type { Words } from './algorithm.ts';
import type { Callers, Circumstances, Theory } from './cost.ts';
import type { ElectionOptions } from './options.ts';
import type { Variant } from './variant.ts';

/**
 * Safety: two do not lead for longer than an election takes, and in a safe variant never. Liveness: all who live follow one leader in the end.
 * Any message may be lost: heartbeats and terms repair that.
 */
export interface About extends Descriptor {
  /** Whether what it sends goes from one process to the next, and comes back to the sender where it cannot be delivered. */
  readonly forwards?: true;
  /** The kind of message that draws its receiver into the election; none where it only passes it on. */
  readonly drawsIn?: string;
  /** The process that was elected leads on; otherwise the highest who lives does in the end. */
  readonly anyLeads?: true;
  /** Messages by kind, for one election. */
  readonly cost: (circumstances: Circumstances, callers: Callers) => Theory;
  /** Who has to call for it to cost most, on a ring that ascends; and that cost among n, as it is written. `second` is one below the leader. */
  readonly worst: { readonly calls: 'lowest' | 'all' | 'second'; readonly form: string };
  readonly timeOuts: readonly TimeOut[];
  /** How often a message travels round all members until a leader is known, at most, or for how many such laps processes wait. */
  readonly laps: number;
  /** The algorithm, and what is made of its outcome. */
  variant(options: ElectionOptions): Variant<Words>;
  /** The same algorithm, whose winner needs a majority. */
  readonly safe?: AboutVariant;
}

export type AboutVariant = Omit<About, 'safe' | 'name' | 'worst'>;

/** The model of the classic proofs: processes that stop when they fail, links that never fail, and a known bound on delays (Garcia-Molina 1982). */
export const synchronous: readonly Assumption[] = ['no-long-pause', 'accurate-detector', 'no-loss', 'bounded-delay', 'stable-membership'];

/** `of` is to be longer than what `longerThan` makes of the largest delay of a message and the number of members. */
export interface TimeOut {
  readonly says: string;
  readonly of: (options: ElectionOptions, members: number) => number;
  readonly longerThan: (delay: Duration, options: ElectionOptions, members: number) => number;
}

/** The time-outs that are too short where a message takes up to `delay`. */
export const tooShort = ({ timeOuts }: Pick<About, 'timeOuts'>, options: ElectionOptions, delay: Duration, members: number): readonly string[] =>
  timeOuts.flatMap(({ says, of, longerThan }) => (of(options, members) > longerThan(delay, options, members) ? [] : [says]));
