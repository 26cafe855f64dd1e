/** Node names, timestamps and points, as tasks and failures write them. */
import { printable } from '../../core/text/printable.ts';
import type { Timestamp } from '../../runtime/program/protocol.ts';

/** In an assignment, the node with id 3 is named `n3`. */
export const nameOf = (id: number): string => `n${id}`;

/** `4`, `[2,0,1]`, `{1:2,3:1}`. */
export function formatTimestamp(timestamp: Timestamp): string {
  const text = printable(JSON.stringify(timestamp).replaceAll('"', ''));
  return text.length > 48 ? `${text.slice(0, 45)}...` : text;
}

/** Whether a text needs to state points. If every stage is worth one, the number of stages is enough. */
export const hasPoints = (stages: readonly { readonly points: number }[]): boolean =>
  stages.some(({ points }) => points !== 1);
