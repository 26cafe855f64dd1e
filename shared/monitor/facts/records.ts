/** What both the frames and the journal carry: the events of the console's history, and the setup. */

import type { NodeState } from '../../core/node-state.ts';
import type { LinkFaultRecord } from '../../runtime/faults/link-event.ts';
import type { EventBody, EventHeader } from '../../runtime/history.ts';
import type { Choice } from '../../runtime/node/node.ts';

/**
 * The setup: the algorithms that the cluster runs. `number` counts the changes of algorithms; 0 is the initial setup.
 */
export interface SetupView extends Choice {
  readonly number: number;
}

/** `T` with plain numbers in place of branded ones. */
type Unbranded<T> = T extends number ? number : T extends object ? { readonly [K in keyof T]: Unbranded<T[K]> } : T;

type ConsoleHeader = Omit<EventHeader, 'clockUs' | 'vector' | 'hybrid'> &
  Partial<Pick<EventHeader, 'vector' | 'hybrid'>> & { readonly clockUs: number | null };

export interface GivenCommand {
  readonly verb: string;
  readonly args: readonly string[];
  /** Empty for a command to the whole cluster. */
  readonly nodes: readonly number[];
  readonly lasts?: number;
  /** Of a link fault: what each sender is to do. Of a `heal` of one fault: those of that fault. */
  readonly links?: readonly (LinkFaultRecord & { readonly node: number })[];
  /** Commands with one name and one group are one action of the user, such as a press of Restart all. */
  readonly group?: string | undefined;
  /** Set if the command may yet fail. Its result has the same number. */
  readonly number?: number;
  /** Set if it was executed outside the console, so that its effect may come first. */
  readonly isDone?: true;
}

/** What the console adds to the history under a node's id. */
type NoteBody =
  /** The command was given `afterUs` after the time of the note. */
  | ({ readonly kind: 'command.given'; readonly afterUs: number } & GivenCommand)
  | {
      readonly kind: 'command.result';
      readonly number?: number;
      readonly verb: string;
      readonly args: readonly (string | number)[];
      readonly ok: boolean;
      readonly error?: string;
    }
  /** An older history has no `state`. */
  | { readonly kind: 'node.silent'; readonly state?: NodeState }
  | { readonly kind: 'node.heard' };

/**
 * An entry of the console's history, as `GET /api/history` returns it: a `HistoryEvent` of a node, or a note that the
 * console added (`noteKinds`). `seq` counts over all nodes. Live frames omit `vector` and `hybrid`, which are half the
 * size of most events.
 */
export type ConsoleEvent = Unbranded<ConsoleHeader & (EventBody | NoteBody)>;
/** Events of one kind, or of several. */
export type ConsoleEventOf<K extends ConsoleEvent['kind']> = Extract<ConsoleEvent, { kind: K }>;
export type CommandNote = ConsoleEventOf<'command.given'>;

/** Leaves out the vector and hybrid clocks. */
export const toRecord = ({ vector, hybrid, ...event }: ConsoleEvent): ConsoleEvent => event;
