/** The descriptor of an election algorithm: its publication, messages, assumptions and message cost. */
import type { Assumption } from '../model/assumptions.ts';
import type { Descriptor } from '../model/descriptor.ts';
import type { Duration } from '../time.ts';
import type { AlgorithmTypes } from './algorithm.ts';
import type { ElectionConditions, ExpectedCounts, Participants } from './cost.ts';
import type { ElectionOptions } from './options.ts';
import type { Variant } from './variant.ts';

/**
 * The safety property: two leaders coexist for no longer than an election takes, and never in a safe variant (one with majority votes). The liveness
 * property: all live nodes eventually follow one leader. Any message may be lost, because heartbeats also carry the leader and its term.
 */
export interface ElectionDescriptor extends Descriptor {
  /** Set if messages are forwarded from node to node, and are returned to the sender if they cannot be delivered. */
  readonly forwards?: true;
  /** The message kind that makes its receiver join the election. Absent if receivers only forward. */
  readonly joinKind?: string;
  /** Set if any elected node may stay leader. Otherwise the highest live node eventually leads. */
  readonly anyLeads?: true;
  /** The expected message counts of one election, by kind. */
  readonly cost: (conditions: ElectionConditions, participants: Participants) => ExpectedCounts;
  /**
   * The worst case on a ring with ascending ids. `calls` says which nodes start the election; `second` is the node just below the leader. `form` is
   * the number of messages, as a formula for n nodes.
   */
  readonly worst: { readonly calls: 'lowest' | 'all' | 'second'; readonly form: string };
  readonly timeouts: readonly TimeoutCondition[];
  /** The maximum duration of an election, in laps. A lap is the time that a message needs to pass through all members. */
  readonly laps: number;
  /** Creates the algorithm, wrapped in a `Variant`: the code that applies the algorithm's actions and decides when a winner becomes leader. */
  variant(options: ElectionOptions): Variant<AlgorithmTypes>;
  /** The safe variant of the algorithm, in which the winner needs a majority. */
  readonly safe?: VariantDescriptor;
}

export type VariantDescriptor = Omit<ElectionDescriptor, 'safe' | 'name' | 'worst'>;

/** The model of the classic proofs: crash-stop nodes, reliable links and a known bound on delays (Garcia-Molina 1982). */
export const synchronousModel: readonly Assumption[] = ['no-long-pause', 'accurate-detector', 'no-loss', 'bounded-delay', 'stable-membership'];

/**
 * A condition on a timeout: the timeout `of` must exceed `longerThan`, which is computed from the maximum message delay and the number of members.
 * `says` describes the condition.
 */
export interface TimeoutCondition {
  readonly says: string;
  readonly of: (options: ElectionOptions, members: number) => number;
  readonly longerThan: (delay: Duration, options: ElectionOptions, members: number) => number;
}

/** Returns the descriptions of the timeout conditions that fail if a message takes up to `delay`. */
export const findShortTimeouts = (
  { timeouts }: Pick<ElectionDescriptor, 'timeouts'>,
  options: ElectionOptions,
  delay: Duration,
  members: number,
): readonly string[] => timeouts.flatMap(({ says, of, longerThan }) => (of(options, members) > longerThan(delay, options, members) ? [] : [says]));
