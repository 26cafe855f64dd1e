/**
 * The line protocol between Lockstep and a user's program, which `docs/reference/program-protocol.md` describes.
 *
 * Lockstep writes one JSON line, and the program answers with exactly one. No virtual time passes in between. All times
 * are whole microseconds.
 */
import { maxBodyLength, maxTypeLength, replaceableParts } from '../../core/program.ts';

/** What a program does. A logical clock takes the place of the member's clock algorithm, and runs only in the simulator. */
export const workloads = [...replaceableParts, 'logical'] as const;
export type Workload = (typeof workloads)[number];

export const protocolVersion = 1;

/** A message between two programs: any JSON object with a `type`. */
export interface UserMessage {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A Lamport time, a Lamport time and an id, or a vector as a list or by node. */
export type Timestamp = number | readonly number[] | Readonly<Record<string, number>>;

export type ProgramInput =
  | {
      readonly type: 'init';
      readonly protocol: typeof protocolVersion;
      readonly workload: Workload;
      readonly id: number;
      readonly nodes: readonly number[];
      /** The ids in the order of the ring, if the election has one. */
      readonly ring?: readonly number[];
      readonly seed: number;
      readonly stored: unknown;
    }
  | { readonly type: 'message' | 'undelivered'; readonly peer: number; readonly message: UserMessage }
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'want' | 'release' | 'elect' | 'local' | 'recall' }
  | { readonly type: 'reset' | 'suspect' | 'trust' | 'send'; readonly peer: number }
  | { readonly type: 'leader'; readonly id: number | null };

/**
 * One line to the program. `now` counts from the node's start, and `clock` is the node's clock with all its
 * corrections.
 */
export type InputLine = { readonly step: number; readonly now: number; readonly clock: number } & ProgramInput;

export type ProgramAction =
  | { readonly type: 'send'; readonly to: number; readonly message: UserMessage }
  | { readonly type: 'set_timer'; readonly name: string; readonly after: number }
  | { readonly type: 'cancel_timer'; readonly name: string }
  | { readonly type: 'store'; readonly value: unknown }
  | { readonly type: 'log'; readonly text: string }
  | { readonly type: 'enter' }
  | { readonly type: 'report'; readonly timestamp: Timestamp }
  /** Only the checks of an assignment read `term`. */
  | { readonly type: 'leader'; readonly id: number | null; readonly term?: number | null }
  | { readonly type: 'adjust'; readonly by: number; readonly bound?: number | null };

/** One input and the program's answer. Text that the program printed comes first in `actions`, as `log`. */
export interface Exchange {
  readonly node: number;
  readonly input: InputLine;
  readonly actions: readonly ProgramAction[];
  /** In a simulated run: the id of the message of each `send` action, in their order. */
  readonly sent?: readonly number[];
  /** In a simulated run: the id of the message in the input. */
  readonly received?: number;
}

export const programLimits = {
  /** Real time for an answer. `init` gets five times as much, because it includes the start of the program. */
  answerMs: 2_000,
  initFactor: 5,
  outputBytesPerStep: 256 * 1_024,
  actionsPerStep: 1_000,
  /** Characters of a message type or a timer name. */
  nameLength: maxTypeLength,
  /** Characters of a message as JSON, without its `type`. */
  messageLength: maxBodyLength,
  storedLength: 65_536,
  /**
   * Levels of lists and objects in a message or a stored value. Much deeper values cannot be copied between threads.
   */
  depth: 1_000,
  /** The limit on the steps of all nodes in the first 40 s of a simulated run. A longer run has a higher limit. */
  stepsPerRun: 20_000,
} as const;
