/** Offers the other texts of a program. */
import { useSignal } from '@preact/signals';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import type { OtherText } from '../../coursework/programs/drafts.ts';
import { drafts } from '../../coursework/programs/session.ts';

interface Props {
  readonly programKey: string;
  readonly fileName: string;
  /** The text in the editor. */
  readonly text: string;
  /** Puts a text into the editor. */
  readonly onShow: (text: string) => void;
}

export function OtherTexts({ programKey, fileName, text, onShow }: Props) {
  const shownKey = useSignal<string | undefined>(undefined);
  function swap(other: OtherText): void {
    if (!drafts.setAside(programKey, text)) {
      alert(
        `The browser did not store a copy of ${fileName}, so this version stays in the editor. Both are still kept.`,
      );
      return;
    }
    onShow(other.text);
    if (other.text !== text && !drafts.listUnsaved().includes(programKey)) drafts.remove(other.key);
  }
  function remove({ key }: OtherText): void {
    if (confirm(`Remove the other version of ${fileName}? The one in the editor stays.`)) drafts.remove(key);
  }
  const others = drafts.otherTextsOf(programKey);
  if (others.length === 0) return null;
  const shown = others.find(({ key }) => key === shownKey.value);
  return (
    <div class="other-texts">
      {others.map((other, i) => (
        <p key={i} class="error-box warn other-text" role="alert">
          <span>
            There is another version of {fileName}, with {pluralise(other.text.trimEnd().split('\n').length, 'line')}.
          </span>
          <button type="button" onClick={() => (shownKey.value = other.key)}>
            Show the other version
          </button>
          <button type="button" onClick={() => remove(other)}>
            Remove the other version
          </button>
        </p>
      ))}
      {shown !== undefined && (
        <FormDialog
          title={`The other version of ${fileName}`}
          submitLabel="Swap: make this my program"
          submit={() => swap(shown)}
          onClose={() => (shownKey.value = undefined)}
        >
          <pre tabIndex={0} class="program-preview">
            {shown.text}
          </pre>
          <p>Only the version in the editor is checked and graded. A swap keeps both.</p>
        </FormDialog>
      )}
    </div>
  );
}
