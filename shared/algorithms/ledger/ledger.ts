/**
 * The ledger, the resource that the lock protects: a register that critical sections write to, and that refuses stale
 * fencing tokens.
 *
 * A critical section starts with an `open` write, which reads the value, and ends with a `close` write, which stores
 * the next value. Two overlapping sections therefore lose an update, and the register falls behind the number of
 * acknowledged writes.
 *
 * A token below the highest one seen so far is refused, even after a restart. This is the only defence against a holder
 * that was paused beyond the end of its lease. No check by the holder can help, because it may be paused between the
 * check and the write (Kleppmann 2016, "How to do distributed locking").
 */

import {
  compareTokens,
  type FencingToken,
  type NodeId,
  type PersistentState,
  type Protocol,
  type Register,
  type Step,
} from '../../core/protocol.ts';
import { withEntry } from '../../core/sets.ts';

/** `open` reads the register; `close` stores `value` in it. */
export interface Write {
  readonly kind: 'ledger.write';
  readonly incarnation: number;
  readonly request: number;
  readonly part: 'open' | 'close';
  /**
   * The lock's generation. It increases when the algorithm is switched, so that the new lock's tokens rank above all
   * earlier ones.
   */
  readonly generation: number;
  /**
   * `null` if the algorithm issues no fencing tokens. Such a write is always accepted, and is only checked for overlap.
   */
  readonly token: FencingToken | null;
  readonly value: number;
}

/** The reply to an accepted write, with the register's value after the write. */
export interface Accepted {
  readonly kind: 'ledger.accepted';
  readonly incarnation: number;
  readonly request: number;
  readonly part: Write['part'];
  readonly value: number;
}

export interface Refused {
  readonly kind: 'ledger.refused';
  readonly incarnation: number;
  readonly request: number;
  readonly part: Write['part'];
  /** The highest token that the ledger has seen, and the generation of its lock. */
  readonly generation: number;
  readonly highest: FencingToken | null;
}

export interface LedgerTypes {
  readonly state: LedgerState;
  readonly message: Write | Accepted | Refused;
  readonly timer: never;
  readonly command: never;
  readonly event: LedgerEvent;
}

export type LedgerEvent =
  /**
   * The register's contents at start-up. `stored` is true if they were read from disk; otherwise the register starts at
   * zero.
   */
  | ({ readonly kind: 'ledger.recovered'; readonly stored: boolean } & Register)
  /**
   * `start` is the writer's incarnation. `stale`: the token was below the highest, and was accepted only because
   * fencing is off.
   */
  | {
      readonly kind: 'ledger.accepted';
      readonly from: NodeId;
      readonly start: number;
      readonly request: number;
      readonly part: Write['part'];
      readonly token: FencingToken | null;
      readonly value: number;
      readonly stale: boolean;
    }
  | {
      readonly kind: 'ledger.refused';
      readonly from: NodeId;
      readonly start: number;
      readonly request: number;
      readonly part: Write['part'];
      readonly token: FencingToken | null;
      readonly highest: FencingToken | null;
    };

export interface LedgerState extends Register {
  /** Each node's latest write and the reply to it, so that a retransmitted write is not applied twice. */
  readonly lastWrites: ReadonlyMap<NodeId, { readonly write: Write; readonly answer: Accepted | Refused }>;
}

export interface LedgerConfig {
  /** If false, the register accepts every write. This shows why fencing is needed. */
  readonly fencing: boolean;
}

export function ledger({ fencing }: LedgerConfig): Protocol<LedgerTypes> {
  return {
    start(_, __, persisted) {
      const register = persisted?.register ?? { value: 0, generation: 0, highest: null };
      const event = { kind: 'ledger.recovered', stored: persisted?.register !== undefined, ...register } as const;
      return { state: { ...register, lastWrites: new Map() }, effects: [{ kind: 'emit', event }] };
    },

    step(state, input) {
      if (input.kind !== 'message' || input.message.kind !== 'ledger.write') return { state, effects: [] };
      return handleWrite(state, input.from, input.message);
    },
  };

  function handleWrite(state: LedgerState, from: NodeId, write: Write): Step<LedgerTypes> {
    const previous = state.lastWrites.get(from);
    const order = previous === undefined ? 1 : compareWrites(write, previous.write);
    if (previous !== undefined && order === 0)
      return { state, effects: [{ kind: 'send', to: from, message: previous.answer }] };
    // A delayed duplicate of an earlier write.
    if (order < 0) return { state, effects: [] };
    const stale = isStale(state, write);
    return stale && fencing ? refuse(state, from, write) : accept(state, from, write, stale);
  }

  function accept(state: LedgerState, from: NodeId, write: Write, stale: boolean): Step<LedgerTypes> {
    const { incarnation, request, part, token } = write;
    const value = part === 'open' ? state.value : write.value;
    const seen = stale || token === null ? state : { generation: write.generation, highest: token };
    const register: Register = { value, generation: seen.generation, highest: seen.highest };
    const answer: Accepted = { kind: 'ledger.accepted', incarnation, request, part, value };
    const keep: PersistentState = { term: null, register };
    const event = { kind: 'ledger.accepted', from, start: incarnation, request, part, token, value, stale } as const;
    return {
      state: {
        value,
        generation: seen.generation,
        highest: seen.highest,
        lastWrites: withEntry(state.lastWrites, from, { write, answer }),
      },
      // Persist before replying, so that a crash cannot lose an acknowledged write.
      effects: [
        { kind: 'persist', keep },
        { kind: 'emit', event },
        { kind: 'send', to: from, message: answer },
      ],
    };
  }

  function refuse(state: LedgerState, from: NodeId, write: Write): Step<LedgerTypes> {
    const { incarnation, request, part, token } = write;
    const { generation, highest } = state;
    const answer: Refused = { kind: 'ledger.refused', incarnation, request, part, generation, highest };
    return {
      state: { ...state, lastWrites: withEntry(state.lastWrites, from, { write, answer }) },
      effects: [
        { kind: 'emit', event: { kind: 'ledger.refused', from, start: incarnation, request, part, token, highest } },
        { kind: 'send', to: from, message: answer },
      ],
    };
  }
}

/**
 * An equal token is not stale, because a critical section writes twice with the same token. A write without a token is
 * never stale.
 */
function isStale({ generation, highest }: Register, write: Write): boolean {
  if (write.token === null || highest === null) return false;
  return write.generation < generation || (write.generation === generation && compareTokens(write.token, highest) < 0);
}

const partOrder = { open: 0, close: 1 } as const;
/** Positive if `a` was written after `b`. Both writes must come from the same node. */
const compareWrites = (a: Write, b: Write): number =>
  a.incarnation - b.incarnation ||
  a.generation - b.generation ||
  a.request - b.request ||
  partOrder[a.part] - partOrder[b.part];
