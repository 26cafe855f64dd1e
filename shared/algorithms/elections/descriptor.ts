/** The descriptor of an election algorithm: its publication, messages, assumptions and message cost. */
import type { Assumption } from '../../core/assumptions.ts';
import type { Descriptor } from '../../core/descriptor.ts';
import type { NodeId, Term } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';
import type { AlgorithmTypes } from './algorithm.ts';
import type { ElectionConditions, ExpectedCounts, Participants } from './cost.ts';
import { type ElectionOptions, lapTimeOf } from './options.ts';
import type { Variant } from './variant.ts';

/**
 * The safety property: two leaders coexist for no longer than an election takes, and never in a safe variant (one with
 * majority votes). The liveness property: all live nodes eventually follow one leader. Any message may be lost, because
 * heartbeats also carry the leader and its term.
 */
export interface ElectionDescriptor extends Descriptor {
  /** Set if messages are forwarded from node to node, and are returned to the sender if they cannot be delivered. */
  readonly forwards?: true;
  /** Lets the checkers follow a message round a ring. `ringElection` sets this and `forwards`. */
  identify?(message: AlgorithmTypes['message']): RingIdentity;
  /**
   * The picture of Step through, if it is not the space-time diagram. `list-on-ring` needs a `list` of ids in every
   * message, which begins with its initiator, and of which the highest wins.
   */
  readonly picture?: 'list-on-ring';
  /** The message kind that makes its receiver join the election. Absent if receivers only forward. */
  readonly joinKind?: string;
  /** Set if any elected node may stay leader. Otherwise the highest live node eventually leads. */
  readonly anyLeads?: true;
  /** The expected message counts of one election, by kind. */
  readonly cost: (conditions: ElectionConditions, participants: Participants) => ExpectedCounts;
  /**
   * The worst case on a ring with ascending ids. `calls` says which nodes start the election; `second` is the node just
   * below the leader. `form` is the number of messages, as a formula for n nodes, such as `n² + n` or
   * `2n⌈log₂ n⌉`. A test compares it with `cost`.
   */
  readonly worst: { readonly calls: 'lowest' | 'all' | 'second'; readonly form: string };
  readonly timeouts: readonly TimeoutCondition[];
  /**
   * The maximum duration of an election, in laps. A lap is the time that a message needs to pass through all members.
   */
  readonly laps: number;
  /** What the algorithm may wait for besides its laps, an answer and the announcement. */
  readonly extraWaits?: (options: ElectionOptions) => ElectionWaits;
  /**
   * Creates the algorithm, wrapped in a `Variant`: the code that applies the algorithm's actions and decides when a
   * winner becomes leader.
   */
  variant(options: ElectionOptions): Variant<AlgorithmTypes>;
  /** The safe variant of the algorithm, in which the winner needs a majority. */
  readonly safe?: VariantDescriptor;
}

/** What a ring message says about itself. It stays the same from hop to hop. */
export interface RingIdentity {
  /** The node that started the message. For a reply, the node that started the request. */
  readonly origin: NodeId;
  /** Values that tell the elections of `origin` apart, such as its incarnation and the election's number. */
  readonly election: readonly (number | undefined)[];
  /** Needed if `origin` starts several requests in the same direction in one election. */
  readonly phase?: number;
  /** The term that an announcement makes known, and `undefined` for any other message. */
  readonly winner: Term | undefined;
}

export type VariantDescriptor = Omit<ElectionDescriptor, 'safe' | 'name' | 'worst'>;

/**
 * The model of the classic proofs: crash-stop nodes, reliable links and a known bound on delays (Garcia-Molina 1982).
 */
export const synchronousModel: readonly Assumption[] = [
  'no-long-pause',
  'accurate-detector',
  'no-loss',
  'bounded-delay',
  'stable-membership',
];

export interface ElectionWaits {
  /** The longest time from the start of an election until all nodes follow the winner. It includes one retry. */
  readonly election: Duration;
  /** Longer than any time for which all nodes stay silent during an election. */
  readonly silence: Duration;
}

/** How long an algorithm may wait, with these settings and this number of members. */
export function waitsOf(
  { laps, forwards, extraWaits }: VariantDescriptor,
  options: ElectionOptions,
  members: number,
): ElectionWaits {
  const { answerWithin, coordinatorWithin } = options;
  const { election = 0, silence = 0 } = extraWaits?.(options) ?? {};
  const lap = forwards ? lapTimeOf(options, members) : members * answerWithin;
  return {
    election: (answerWithin + 2 * coordinatorWithin + laps * lap + election) as Duration,
    silence: (answerWithin + coordinatorWithin + Math.max(0, laps - 1) * lap + silence) as Duration,
  };
}

/** A condition on a timeout: `setting` must exceed `longerThan`, which is computed from the maximum message delay. */
export interface TimeoutCondition {
  readonly setting: 'answerWithin' | 'coordinatorWithin' | 'lease';
  /** What must fit into the timeout, for a sentence. `format` formats the value of another setting. */
  readonly covers: (options: ElectionOptions, format: (time: Duration) => string) => string;
  readonly longerThan: (delay: Duration, options: ElectionOptions) => number;
}

/** The conditions of an election in which a node asks the others directly, and the winner announces itself. */
export const broadcastTimeouts: readonly TimeoutCondition[] = [
  { setting: 'answerWithin', covers: () => 'a round trip', longerThan: (delay) => 2 * delay },
  {
    setting: 'coordinatorWithin',
    covers: ({ answerWithin }, format) => `answerWithin (${format(answerWithin)}) and a round trip`,
    longerThan: (delay, { answerWithin }) => answerWithin + 2 * delay,
  },
];
