/** Shows the results of the last commands. A successful command stays for ten seconds, with its undo button. */
import { dismissNotice, notices } from '../../control/notices.ts';
import { requestCommand } from '../../control/operator.ts';

export const Toasts = () => (
  <ul class="toasts" aria-live="polite">
    {notices.value.map(({ id, ok, text, shellCommand, undo }) => (
      <li key={id} class={ok ? '' : 'refused'}>
        <span>{shellCommand === undefined ? text : 'The console cannot do this. Run in a terminal:'}</span>
        {shellCommand !== undefined && <code>{shellCommand}</code>}
        {undo !== undefined && (
          <button
            type="button"
            onClick={() => {
              dismissNotice(id);
              requestCommand(undo.command);
            }}
          >
            {undo.label}
          </button>
        )}
        {!ok && (
          <button type="button" onClick={() => dismissNotice(id)}>
            Close
          </button>
        )}
      </li>
    ))}
  </ul>
);
