/** The frames that nodes send to the monitor, independent of the transport, and helpers that read single events. */

import type { HistoryEvent } from '../../runtime/history.ts';
import { choiceOf } from '../../runtime/node/setup.ts';
import type { EventRead } from '../../runtime/wire/events.ts';
import type { HostClockView, MessageCount, ProgramFailureView, SetupView } from '../frames/live-frames.ts';

export interface HelloFrame {
  readonly type: 'hello';
  readonly version?: string;
  readonly host?: HostClockView;
  readonly bootId: string;
  readonly name: string;
  readonly role: string;
  readonly incarnation: number;
  readonly trueUs: number;
  /** When the node's process began. A killed node may wait in that process before its incarnation begins. */
  readonly processUs?: number;
  /** When Docker Compose last started the node's container, which outlives the node's crashes. */
  readonly containerUs?: number;
  readonly setup?: SetupView;
  readonly generation?: number;
  /** The node's state at `trueUs`, if the node will leave out events that the console lacks. */
  readonly summary?: readonly HistoryEvent[];
  /** The commands that have shaped the node's links since they were last healed, oldest first. */
  readonly linkCommands?: readonly LinkCommand[];
}

export interface LinkCommand {
  readonly verb: string;
  readonly args: readonly (string | number)[];
  readonly agoUs: number;
}

export type NodeFrame =
  | HelloFrame
  | { readonly type: 'events'; readonly events: readonly HistoryEvent[]; readonly unreadable?: readonly Unreadable[] }
  | ({ readonly type: 'upto' } & Watermark)
  | { readonly type: 'down'; readonly forUs: number }
  | ({ readonly type: 'failed' } & ProgramFailureView)
  | { readonly type: 'result'; readonly id: string; readonly ok: boolean; readonly error?: string };

/** More than the number of message kinds that exist. */
export const maxCountedKinds = 256;

/** The node has sent all its events up to `trueUs`. The other fields give its state at that time. */
export interface Watermark {
  readonly trueUs: number;
  /** The counts of the kinds that have changed; `undefined` if none has. */
  readonly messages: Readonly<Record<string, MessageCount>> | undefined;
  readonly host?: HostClockView | undefined;
}

/** An event that was skipped because it could not be read. */
export type Unreadable = Extract<EventRead, { readonly ok: false }>;

/** Returns the setup (the choice of algorithms) that a `node.switched` event announces. */
export const setupOf = (event: HistoryEvent): SetupView | undefined =>
  event.kind === 'node.switched' ? { number: event.number, ...choiceOf(event) } : undefined;
