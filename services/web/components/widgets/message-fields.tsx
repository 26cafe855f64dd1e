/** The fields of the selected message, if a user's program sent it. */

import { printable } from '../../../../shared/core/text/printable.ts';
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Message } from '../../data/history/messages.ts';
import { selectedMessage } from '../input/message-selection.ts';

/**
 * The web UI stores only a message's name, so the fields come from the fetched history. Returns them as JSON, or
 * `undefined` if the message has none, is a built-in one, or is not among `events`.
 */
function programFieldsOf({ id }: Pick<Message, 'id'>, events: readonly ConsoleEvent[]): string | undefined {
  const event = events.find(({ seq }) => seq === id);
  const message = event !== undefined && 'message' in event ? event.message : undefined;
  const body = typeof message === 'object' && 'body' in message ? message.body : undefined;
  return body === undefined || body === '{}' ? undefined : printable(body);
}

export function SelectedMessageFields() {
  const selected = selectedMessage.value;
  const fields = selected && programFieldsOf(selected.message, selected.events);
  if (fields === undefined) return null;
  return (
    <code class="message-fields" title={fields}>
      {fields}
    </code>
  );
}
