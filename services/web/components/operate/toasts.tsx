/** What became of the last commands, each for ten seconds with the button that undoes it. */
import { dismiss, perform, toasts } from '../../control/operator.ts';

export const Toasts = () => (
  <ul class="toasts" aria-live="polite">
    {toasts.value.map(({ id, ok, text, line, undo }) => (
      <li key={id} class={ok ? '' : 'refused'}>
        <span>{line === undefined ? text : 'Nobody here can do that. Type:'}</span>
        {line !== undefined && <code>{line}</code>}
        {undo !== undefined && (
          <button
            type="button"
            onClick={() => {
              dismiss(id);
              perform(undo.deed);
            }}
          >
            {undo.label}
          </button>
        )}
        {!ok && (
          <button type="button" onClick={() => dismiss(id)}>
            Close
          </button>
        )}
      </li>
    ))}
  </ul>
);
