/** The fields of the selected message, if a user's program sent it. */
import { programFieldsOf } from '../../analysis/message-fields.ts';
import { selectedMessage } from '../../input/message-selection.ts';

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
