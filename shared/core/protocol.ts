/**
 * The interface of a distributed algorithm: a pure function from a state and an input to a new state and a list of
 * effects.
 *
 * A protocol has no clock, socket, timer, logger or random source of its own. A driver reads the clocks, calls `step`,
 * and executes the effects. So the same protocol runs in a container, in the simulator and in a browser, and a model
 * checker can explore every interleaving of a small cluster.
 */
import type { ClockTime, Duration, MonoTime, Ppm, RawTime } from './time.ts';

declare const brand: unique symbol;
/** Node ids are numbers, because as strings "10" would sort before "9". */
export type NodeId = number & { readonly [brand]: 'NodeId' };
/** Identifies one start of a node. Each restart has a larger number. */
export type Incarnation = number & { readonly [brand]: 'Incarnation' };

/** The largest number of members that a message can list. */
export const maxMembers = 64;

export const nodeId = (n: number): NodeId => n as NodeId;
export const incarnation = (n: number): Incarnation => n as Incarnation;

/** A unique key for a directed link. Ids are below 10,000. */
export const linkKey = (from: NodeId, to: NodeId): number => from * 65_536 + to;

/**
 * One period of leadership. Terms are ordered by number, then node, then incarnation, so two leaders never have the
 * same term.
 */
export interface Term {
  readonly number: number;
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** Positive if `a` is the newer term. */
export const compareTerms = (a: Term, b: Term): number =>
  a.number - b.number || a.node - b.node || a.incarnation - b.incarnation;
/** The whole term, for JSON and for keys. A text for people has only the number, beside the leader's name. */
export const formatTerm = (t: Term): string => `${t.number}.${t.node}.${t.incarnation}`;

/** Takes the term's number from the output of `formatTerm`. Returns `undefined` if there is no term. */
export const termNumberOf = (text: string | null): string | undefined => text?.split('.')[0];

/** Parses the output of `formatTerm`. */
export function parseTerm(text: string): Term | undefined {
  const [, number, node, incarnation] = /^(\d+)\.(\d+)\.(\d+)$/.exec(text) ?? [];
  if (number === undefined) return undefined;
  return { number: Number(number), node: Number(node) as NodeId, incarnation: Number(incarnation) as Incarnation };
}

/**
 * A fencing token increases each time a lock is granted, even across leaders. Tokens are ordered by term, then by
 * count. The protected resource rejects a token below the highest that it has seen.
 */
export interface FencingToken {
  readonly term: Term;
  readonly count: number;
}

/** Positive if `a` was granted later. */
export const compareTokens = (a: FencingToken, b: FencingToken): number =>
  compareTerms(a.term, b.term) || a.count - b.count;
export const formatToken = ({ term, count }: FencingToken): string => `${formatTerm(term)}/${count}`;
/** A token for people: `3/4` is the fourth grant in term 3. */
export const describeToken = ({ term, count }: FencingToken): string => `${term.number}/${count}`;

/**
 * The five types of a protocol. Each kind is prefixed with the protocol's name, so protocols can be composed as unions.
 */
export interface ProtocolTypes {
  readonly state: unknown;
  readonly message: { readonly kind: string };
  readonly timer: string;
  readonly command: { readonly kind: string };
  readonly event: { readonly kind: string };
}

/** The node's local clocks at the moment when an input arrives. A protocol never sees true time. */
export interface ClockReadings {
  readonly mono: MonoTime;
  readonly raw: RawTime;
  /** The disciplined clock: the raw clock plus all corrections. */
  readonly clock: ClockTime;
  /** The correction that remains to be slewed. Positive means that the clock still has to move forward. */
  readonly pending: Duration;
  /** The maximum rate at which `pending` is being slewed, or 0 if nothing is pending. */
  readonly slewing: Ppm;
  /** The frequency correction: how much faster the disciplined clock runs than the raw one, not counting slews. */
  readonly frequency: Ppm;
  /** A number drawn uniformly from [0, 1) for this input. It is a protocol's only source of randomness. */
  readonly random: number;
}

/** All time information that a protocol gets. The runtime reads the clocks, and the driver adds the logical time. */
export interface Reading extends ClockReadings {
  /** The Lamport time of the node's last event. If the input is a message, that event is its receipt. */
  readonly lamport: number;
}

/** A node's identity and the membership of its cluster. */
export interface Member {
  readonly self: NodeId;
  readonly incarnation: Incarnation;
  /** The nodes that vote and can lead, in ascending order. Devices are not members. */
  readonly members: readonly NodeId[];
}

/** The members other than this node. */
export const peers = ({ self, members }: Member): readonly NodeId[] => members.filter((id) => id !== self);

/**
 * The ledger's register. Switching the lock algorithm starts a new generation, whose tokens rank above all earlier
 * ones.
 */
export interface Register {
  readonly value: number;
  readonly generation: number;
  readonly highest: FencingToken | null;
}

/** The state that survives a crash. */
export interface PersistentState {
  /** The newest term that the node has accepted, or `null` if there is none yet. */
  readonly term: Term | null;
  /** The ledger's register, and the highest token that it was written with. */
  readonly register?: Register;
  /** The JSON value that a user's program has stored. */
  readonly program?: unknown;
}

/** Every input that a protocol can receive. */
export type Input<P extends ProtocolTypes> =
  /** `departed` is the sender's raw clock when the message left, read as late as the runtime can. */
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: P['message']; readonly departed: RawTime }
  | { readonly kind: 'timer'; readonly timer: P['timer'] }
  | { readonly kind: 'command'; readonly command: P['command'] }
  | Signal
  | Undelivered<P>;

/** A notification from another part of the same node, or from the link layer, that is not about a message. */
export type Signal =
  | { readonly kind: 'leader'; readonly leader: NodeId; readonly term: Term }
  /** This node has stepped down, and knows no other leader yet. */
  | { readonly kind: 'deposed' }
  /**
   * From the failure detector. `trusted`: this incarnation of the peer is alive, and may have missed messages.
   * `suspected`: the peer was silent for too long.
   */
  | { readonly kind: 'trusted'; readonly peer: NodeId; readonly incarnation: Incarnation }
  | { readonly kind: 'suspected'; readonly peer: NodeId }
  /** This node was paused for `gap`, so its view of the cluster may be out of date. */
  | { readonly kind: 'stalled'; readonly gap: Duration }
  /** A hint: the connection to a peer closed, and could not be reopened. */
  | { readonly kind: 'unreachable'; readonly peer: NodeId };

/** A message that could not be delivered, returned to its sender. */
export interface Undelivered<P extends ProtocolTypes> {
  readonly kind: 'undelivered';
  readonly to: NodeId;
  readonly message: P['message'];
}

/**
 * A correction of the disciplined clock. A positive `by` moves the clock forward. `frequency` sets how much faster it
 * runs than the raw clock from now on; if omitted, the frequency is unchanged.
 */
export type Adjustment = { readonly by: Duration; readonly frequency?: Ppm } & (
  | { readonly how: 'step' }
  | { readonly how: 'slew'; readonly rate: Ppm }
);

/** Every action that a protocol can request from its driver. */
export type Effect<P extends ProtocolTypes> =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: P['message'] }
  | { readonly kind: 'set-timer'; readonly timer: P['timer']; readonly after: Duration }
  | { readonly kind: 'clear-timer'; readonly timer: P['timer'] }
  | { readonly kind: 'adjust-clock'; readonly adjustment: Adjustment }
  /** A correction that is not finite, and is not made. It does nothing, but lets the simulator fail the run. */
  | { readonly kind: 'drop-correction'; readonly by: Duration }
  /**
   * Persists `keep` before any later effect in the same list is executed. With `inBackground`, the state promises
   * nothing to another node: no effect waits for it, and a crash may lose it.
   */
  | { readonly kind: 'persist'; readonly keep: PersistentState; readonly inBackground?: true }
  | { readonly kind: 'emit'; readonly event: P['event'] };

export interface Step<P extends ProtocolTypes> {
  readonly state: P['state'];
  readonly effects: readonly Effect<P>[];
}

/** Like `Step`, for a part of a protocol that has its own effect type. */
export interface Transition<S, E> {
  readonly state: S;
  readonly effects: readonly E[];
}

const noEffects: readonly never[] = [];

/** A transition to `state` without effects. */
export const unchanged = <S>(state: S): Transition<S, never> => ({ state, effects: noEffects });

/**
 * One transition with the effects of both. `second` must start from the state after `first`. Most transitions have no
 * effects, so a new list is made only if both have some.
 */
export function joinTransitions<S, E>(first: Transition<S, E>, second: Transition<S, E>): Transition<S, E> {
  if (first.effects.length === 0) return second;
  if (second.effects.length === 0)
    return second.state === first.state ? first : { state: second.state, effects: first.effects };
  return { state: second.state, effects: first.effects.toSpliced(first.effects.length, 0, ...second.effects) };
}

/**
 * Applies `next` to the state after `first`, and concatenates the effects. Code that runs for every input saves the
 * closure with `joinTransitions`.
 */
export const chainTransition = <S, E>(
  first: Transition<S, E>,
  next: (state: S) => Transition<S, E>,
): Transition<S, E> => joinTransitions(first, next(first.state));

export interface Protocol<P extends ProtocolTypes> {
  /** `stored` is the state that an earlier incarnation persisted, if there is any. */
  start(member: Member, now: Reading, stored?: PersistentState): Step<P>;
  step(state: P['state'], input: Input<P>, now: Reading): Step<P>;
}

/** Exhaustiveness check: a call compiles only if every case has been handled. */
export function unreachable(value: never): never {
  throw new Error(`unreachable: ${JSON.stringify(value)}`);
}
