/** What nodes tell the control room, whichever way it reaches it, and what it reads off single events. */
import type { HistoryEvent } from '../../../shared/history.ts';
import type { ClockLine } from '../../../shared/oracle.ts';
import type { EventRead } from '../../../shared/wire/events.ts';
import type { HostClockView, MessageCount, SetupView } from '../protocol/live-frames.ts';

export type NodeFrame =
  | {
      readonly type: 'hello';
      readonly version?: string;
      readonly wire?: number;
      readonly host?: HostClockView;
      readonly bootId: string;
      readonly name: string;
      readonly role: string;
      readonly incarnation: number;
      readonly trueUs: number;
      readonly setup?: SetupView;
      readonly generation?: number;
    }
  | { readonly type: 'events'; readonly events: readonly HistoryEvent[]; readonly unreadable?: readonly Unreadable[] }
  | ({ readonly type: 'upto' } & Watermark)
  | { readonly type: 'down'; readonly forUs: number }
  | { readonly type: 'result'; readonly id: string; readonly ok: boolean; readonly error?: string };

/** What a node says of itself up to an instant. */
export interface Watermark {
  readonly trueUs: number;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly awaits: readonly number[];
  readonly host?: HostClockView | undefined;
}

/** An event that was left out. */
export type Unreadable = Extract<EventRead, { readonly ok: false }>;

/** What an event of kind `node.switched` says that the node runs from then on. */
export function setupOf(event: HistoryEvent): SetupView | undefined {
  if (event.kind !== 'node.switched') return undefined;
  const { number, election, mode, clock, discipline, mutex } = event;
  return { number, election, mode, clock, discipline, mutex };
}

/** The clock's line that an event of kind `clock.line` carries flat. */
export function lineOf(event: HistoryEvent): ClockLine | undefined {
  return event.kind === 'clock.line' ? event : undefined;
}
