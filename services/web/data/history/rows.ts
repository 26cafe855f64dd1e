/** The history as table rows, newest first: events and individual messages together. */

import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Message } from './messages.ts';
import type { Series } from './series.ts';

export interface Row {
  readonly atUs: number;
  readonly node: number;
  readonly kind: string;
  readonly text: string;
  readonly event?: ConsoleEvent;
  readonly message?: Message;
}

/** To find an older row, the user can set a filter. */
const maxRows = 2_000;

/** Omits rows after `toUs`, events without a sentence, and rows that `isWanted` rejects. */
export function rowsOf(
  events: Series<ConsoleEvent>,
  messages: Series<Message> | undefined,
  toUs: number,
  describe: { event(event: ConsoleEvent): string; message(message: Message): string },
  isWanted: (row: Row) => boolean,
): readonly Row[] {
  const rows: Row[] = [];
  let e = events.countUpTo(toUs) - 1;
  let m = (messages?.countUpTo(toUs) ?? 0) - 1;
  while (rows.length < maxRows && (e >= 0 || m >= 0)) {
    const event = events.get(e);
    const message = messages?.get(m);
    let row: Row;
    if (message === undefined || (event !== undefined && event.trueUs > message.sentUs)) {
      if (event === undefined) break;
      e -= 1;
      row = { atUs: event.trueUs, node: event.node, kind: event.kind, text: describe.event(event), event };
    } else {
      m -= 1;
      row = {
        atUs: message.sentUs,
        node: message.from,
        kind: message.kind,
        text: describe.message(message),
        message,
      };
    }
    if (row.text !== '' && isWanted(row)) rows.push(row);
  }
  return rows;
}
