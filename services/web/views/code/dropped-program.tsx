/** Offers to replace a program with a file that is dropped on the Code view. */
import { batch, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { decodeWindowsText, notUtf8 } from '../../../../shared/formats/text.ts';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import { readContent } from '../../coursework/assignment/chosen-files.ts';
import type { Opened } from '../../coursework/assignment/opened.ts';
import type { Language } from '../../coursework/program-runner/messages.ts';
import { drafts, language as shownLanguage } from '../../coursework/programs/session.ts';
import { starterProgram } from '../../coursework/programs/starter-files.ts';
import { isProgram, replaceText } from '../../coursework/saved-work/programs.ts';
import { forEditor, isWorthNaming } from '../../coursework/saved-work/work-folder.ts';

interface Offer {
  readonly name: string;
  readonly language: Language;
  readonly text: string;
}

interface Refusal {
  readonly name: string;
  readonly refused: string;
}

/** Saved work has the other versions of a program as `.txt` files. */
const isProgramFile = ({ name }: File): boolean => /\.(?:py|m?js|txt)$/i.test(name) && isWorthNaming(name);

function languageOf({ name }: File): Language {
  if (/\.txt$/i.test(name)) return shownLanguage.peek();
  return /\.py$/i.test(name) ? 'python' : 'javascript';
}

async function readProgram(file: File): Promise<Offer | Refusal> {
  const { name } = file;
  const content = await readContent(file);
  if ('refused' in content) return { name, refused: content.refused };
  const text = forEditor(decodeWindowsText(content));
  return text.includes('\0') ? { name, refused: notUtf8 } : { name, language: languageOf(file), text };
}

export function DroppedProgram({ opened }: { readonly opened: Opened }) {
  const dropped = useSignal<Offer | Refusal | undefined>(undefined);
  useEffect(() => {
    const handleDrop = async (event: DragEvent): Promise<void> => {
      const file = [...(event.dataTransfer?.files ?? [])].find(isProgramFile);
      if (file === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      dropped.value = await readProgram(file);
    };
    // The window takes an assignment or saved work before the body does, although programs may come with them.
    document.body.addEventListener('drop', handleDrop, true);
    return () => document.body.removeEventListener('drop', handleDrop, true);
  }, []);
  function close(): void {
    dropped.value = undefined;
  }
  if (dropped.value === undefined) return null;
  if ('text' in dropped.value) return <ReplaceDialog opened={opened} offer={dropped.value} onClose={close} />;
  return (
    <p class="error-box warn" role="alert">
      <span>
        {dropped.value.name} was not opened, because {dropped.value.refused}.
      </span>
      <button type="button" onClick={close}>
        Close
      </button>
    </p>
  );
}

interface DialogProps {
  readonly opened: Opened;
  readonly offer: Offer;
  readonly onClose: () => void;
}

function ReplaceDialog({ opened, offer: { name, language, text }, onClose }: DialogProps) {
  const key = `${opened.key}.${language}`;
  const { main } = starterProgram(opened.assignment, language);
  const oldText = drafts.read(key) ?? '';
  function replace(): void {
    batch(() => {
      replaceText(drafts, key, text);
      drafts.describe(key, main.name, main.text);
      shownLanguage.value = language;
    });
  }
  return (
    <FormDialog title={`Replace your ${main.name}?`} submitLabel="Replace" submit={replace} onClose={onClose}>
      <p>You dropped {name}:</p>
      <pre tabIndex={0} class="program-preview">
        {text}
      </pre>
      {oldText !== text && isProgram(drafts, key, oldText) && (
        <p>You keep your old text, under “Show the other version”.</p>
      )}
    </FormDialog>
  );
}
