/** Shows the results of the last commands. A successful command stays for ten seconds, with its undo button. */
import { dismissToast, requestCommand, toasts } from '../../control/operator.ts';

export const Toasts = () => (
  <ul class="toasts" aria-live="polite">
    {toasts.value.map(({ id, ok, text, shellCommand, undo }) => (
      <li key={id} class={ok ? '' : 'refused'}>
        <span>{shellCommand === undefined ? text : 'The console cannot do this. Run in a terminal:'}</span>
        {shellCommand !== undefined && <code>{shellCommand}</code>}
        {undo !== undefined && (
          <button
            type="button"
            onClick={() => {
              dismissToast(id);
              requestCommand(undo.command);
            }}
          >
            {undo.label}
          </button>
        )}
        {!ok && (
          <button type="button" onClick={() => dismissToast(id)}>
            Close
          </button>
        )}
      </li>
    ))}
  </ul>
);
