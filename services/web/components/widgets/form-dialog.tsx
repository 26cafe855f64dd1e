/** A modal form dialog. Enter submits it, and Esc cancels it. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

interface FormDialogProps {
  readonly title: string;
  readonly submitLabel: string;
  readonly submit: () => void;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

export function FormDialog({ title, submitLabel, submit, onClose, children }: FormDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} class="ask" aria-labelledby="ask-title" onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          dialog.current?.close();
          submit();
        }}
      >
        <h2 id="ask-title">{title}</h2>
        {children}
        <div class="answers">
          <button type="button" onClick={() => dialog.current?.close()}>
            Cancel
          </button>
          <button type="submit" class="acts">
            {submitLabel}
          </button>
        </div>
      </form>
    </dialog>
  );
}

/** A form control with its label. */
export const Field = ({ label, children }: { readonly label: string; readonly children: ComponentChildren }) => (
  // biome-ignore lint/a11y/noLabelWithoutControl: the control is its child
  <label class="field">
    <span>{label}</span>
    {children}
  </label>
);

export const Checkbox = ({ label, isOn, set }: { label: string; isOn: boolean; set: (on: boolean) => void }) => (
  <Field label={label}>
    <input type="checkbox" checked={isOn} onChange={({ currentTarget: { checked } }) => set(checked)} />
  </Field>
);
