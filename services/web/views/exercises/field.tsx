/** One input of an exercise, with its label, and its mistake, or how it was read, or its hint. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Field, Flag } from '../../../../shared/teaching/exercises/fields.ts';
import { Select } from '../../components/widgets/select.tsx';

interface Props {
  readonly flag: Flag;
  readonly field: Field;
  readonly value: string;
  /** What the answer assumes while the field is empty. */
  readonly assumed: string | undefined;
  readonly mistake: string | undefined;
  readonly reading: string | undefined;
  /** Set while the question is being read. */
  readonly isBusy: boolean;
  readonly remarks: readonly string[];
  readonly choices: readonly string[] | undefined;
  readonly onChange: (value: string) => void;
}

type NoteProps = Pick<Props, 'field' | 'mistake' | 'reading' | 'remarks' | 'isBusy'> & { readonly id: string };

function classOfNote({ mistake, remarks, reading }: NoteProps): string {
  if (mistake !== undefined) return 'mistake';
  if (remarks.length > 0) return 'remark';
  return reading ? 'field-reading' : 'soft';
}

/** The last note keeps its place until the next is known. Otherwise the fields would jump at each key. */
function Note(props: NoteProps) {
  const last = useRef(props);
  if (!props.isBusy) last.current = props;
  const { id, field, mistake, reading, remarks } = last.current;
  return (
    <p id={id} class={classOfNote(last.current)} aria-live="polite" aria-busy={props.isBusy}>
      {mistake ?? ([reading, ...remarks].filter(Boolean).join('\n') || field.hint)}
    </p>
  );
}

export function ExerciseField({ flag, field, value, assumed, choices, onChange, ...note }: Props) {
  const { label, hint, separator } = field;
  const id = `field-${flag}`;
  const area = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => {
    if (area.current === null) return;
    area.current.style.height = 'auto';
    area.current.style.height = `${area.current.scrollHeight + 2}px`;
  });
  const common = { id, 'aria-describedby': `${id}-note`, 'aria-invalid': note.mistake !== undefined };
  const chosen = value || assumed || choices?.[0] || '';
  // Rows from a URL are shown on lines of their own. Replacing a semicolon that was just typed would move the cursor.
  const shown = separator === ';' && area.current?.value !== value ? value.replaceAll(/; ?/g, '\n') : value;
  return (
    <div class="exercise-field">
      <label for={id}>{label}</label>
      {choices === undefined ? (
        <textarea
          {...common}
          ref={area}
          rows={1}
          value={shown}
          placeholder={assumed}
          title={hint}
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          onInput={({ currentTarget }) => onChange(currentTarget.value)}
        />
      ) : (
        <Select {...common} options={[...new Set([...choices, chosen])]} value={chosen} onChange={onChange} />
      )}
      <Note id={`${id}-note`} field={field} {...note} />
    </div>
  );
}
