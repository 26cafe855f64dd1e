/** A question in a dialog of its own: Enter answers it, Esc leaves everything as it is. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

interface Question {
  readonly title: string;
  /** What its answer does. */
  readonly does: string;
  readonly answer: () => void;
  readonly leave: () => void;
  readonly children: ComponentChildren;
}

export function Ask({ title, does, answer, leave, children }: Question) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} class="ask" aria-labelledby="ask-title" onClose={leave}>
      <form
        method="dialog"
        onSubmit={() => {
          answer();
        }}
      >
        <h2 id="ask-title">{title}</h2>
        {children}
        <div class="answers">
          <button type="button" onClick={() => dialog.current?.close()}>
            Cancel
          </button>
          <button type="submit" class="acts">
            {does}
          </button>
        </div>
      </form>
    </dialog>
  );
}

/** A value to choose or to type, with its name. */
export const Field = ({ label, children }: { readonly label: string; readonly children: ComponentChildren }) => (
  // biome-ignore lint/a11y/noLabelWithoutControl: the control is its child
  <label class="field">
    <span>{label}</span>
    {children}
  </label>
);
