/** What a fitted space-time diagram points out. */
import type { Message } from '../history/messages.ts';
import type { TimeSpan } from './viewport.ts';

/** A named time span of one node, such as its lease. It is drawn as a bracket below the node's lane. */
export interface Bracket extends TimeSpan {
  readonly node: number;
  readonly text: string;
}

export interface Highlights {
  /** These arrows are numbered in this order, and the others are dimmed. */
  readonly numbered?: readonly Message[];
  readonly brackets?: readonly Bracket[];
}

/** The span to which the diagram is fitted, without margins. Playback pauses at its end, and the time after that is hidden. */
export type Focus = TimeSpan & Highlights;
