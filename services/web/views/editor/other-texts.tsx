/** Offers the texts of a program that two tabs have both changed. */
import type { OtherText } from './work/drafts.ts';
import { drafts } from './work/session.ts';

interface Props {
  readonly programKey: string;
  readonly fileName: string;
  /** The text in the editor. */
  readonly text: string;
  readonly onShow: (text: string) => void;
}

export function OtherTexts({ programKey, fileName, text, onShow }: Props) {
  function swap(other: OtherText): void {
    if (!drafts.setAside(programKey, text)) {
      alert(
        `The browser did not store a copy of ${fileName}, so this text stays in the editor. Both texts are still kept.`,
      );
      return;
    }
    onShow(other.text);
    if (other.text !== text && !drafts.listUnsaved().includes(programKey)) drafts.remove(other.key);
  }
  function remove({ key }: OtherText): void {
    if (confirm(`Remove the other text of ${fileName}? The text in the editor stays.`)) drafts.remove(key);
  }
  return (
    <>
      {drafts.otherTextsOf(programKey).map((other, i) => (
        <p key={i} class="error-box warn other-text" role="alert">
          <span>Two tabs changed {fileName}. Both texts are kept.</span>
          <button type="button" onClick={() => swap(other)}>
            Show the other text
          </button>
          <button type="button" onClick={() => remove(other)}>
            Remove the other text
          </button>
        </p>
      ))}
    </>
  );
}
