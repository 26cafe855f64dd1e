/** Opens an assignment that is dropped on the Code view, and offers to replace programs with the other files. */
import { batch, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { listenToDrops } from '../../components/input/drops.ts';
import { Field, FormDialog } from '../../components/widgets/form-dialog.tsx';
import { Select } from '../../components/widgets/select.tsx';
import { drafts, language as shownLanguage } from '../../coursework/programs/session.ts';
import { packagedNames, starterProgram } from '../../coursework/programs/starter-files.ts';
import { isProgram, replaceText } from '../../coursework/saved-work/programs.ts';
import type { Choice, Shown } from './assignment-choice.ts';
import { labelEntry } from './assignment-controls.tsx';
import { type Drop, type RefusedFile, readDrop } from './dropped-files.ts';

interface Offer extends Drop {
  readonly targets: readonly Pick<Shown, 'value' | 'opened'>[];
}

async function makeOffer(choice: Choice, dropped: readonly File[]): Promise<Offer> {
  const hasAssignment = dropped.some(({ name }) => /\.ya?ml$/i.test(name));
  const unused = hasAssignment ? await choice.openFiles(new Map(dropped.map((file) => [file.name, file]))) : undefined;
  const files = dropped.filter(({ name }) => unused?.includes(name) ?? true);
  const targets = await choice.openAll(packagedNames);
  const editor = {
    assignments: targets.map(({ opened }) => opened),
    shown: (choice.shown.peek() as Shown).opened.key,
    language: shownLanguage.peek(),
  };
  return { ...(await readDrop(files, editor)), targets };
}

const Refusals = ({ files }: { readonly files: readonly RefusedFile[] }) => (
  <div>
    {files.map(({ name, refused }) => (
      <p key={name}>
        {name} was not opened, because {refused}.
      </p>
    ))}
  </div>
);

export function DroppedPrograms({ choice }: { readonly choice: Choice }) {
  const offer = useSignal<Offer | undefined>(undefined);
  function close(): void {
    offer.value = undefined;
  }
  useEffect(
    () =>
      listenToDrops(/\.(?:py|m?js|txt|ya?ml)$/i, (files) => {
        void makeOffer(choice, files).then((made) => (offer.value = made));
      }),
    [],
  );
  if (offer.value === undefined) return null;
  const { programs, refusals } = offer.value;
  if (programs.length > 0) return <ReplaceDialog key={offer.value} choice={choice} {...offer.value} onClose={close} />;
  return refusals.length === 0 ? null : (
    <div class="error-box warn" role="alert">
      <Refusals files={refusals} />
      <button type="button" onClick={close}>
        Close
      </button>
    </div>
  );
}

interface DialogProps extends Offer {
  readonly choice: Choice;
  readonly onClose: () => void;
}

/** No assignment has these keys. The browser does not submit a form in which a required value is empty. */
const unchosen = '';
const leftOut = '-';

function ReplaceDialog({ choice, programs, refusals, targets, onClose }: DialogProps) {
  const chosen = useSignal(programs.map(({ assignment = unchosen }) => assignment));
  const replacements = programs.flatMap(({ language, text }, i) => {
    const target = targets.find(({ opened }) => opened.key === chosen.value[i]);
    if (target === undefined) return [];
    const { main } = starterProgram(target.opened.assignment, language);
    return [{ ...target, language, text, main, key: `${target.opened.key}.${language}` }];
  });
  function replace(): void {
    batch(() => {
      for (const { key, text, main } of replacements) {
        replaceText(drafts, key, text);
        drafts.describe(key, main.name, main.text);
      }
      const shown = replacements.find(({ value }) => value === choice.shown.peek()?.value) ?? replacements[0];
      if (shown === undefined) return;
      shownLanguage.value = shown.language;
      void choice.show(shown.value);
    });
  }
  const keepsText = replacements.some(({ key, text }, i) => {
    const oldText = replacements.slice(0, i).findLast((earlier) => earlier.key === key)?.text ?? drafts.read(key) ?? '';
    return oldText !== text && isProgram(drafts, key, oldText);
  });
  const options = [
    [unchosen, 'Choose…'] as const,
    ...targets.map(
      ({ value, opened }) => [opened.key, labelEntry(value, choice.entries.value, packagedNames)] as const,
    ),
    [leftOut, 'Do not open this file'] as const,
  ];
  const [only] = programs.length === 1 ? programs : [];
  const title = `Replace your ${only === undefined ? 'programs' : (replacements[0]?.main.name ?? 'program')}?`;
  return (
    <FormDialog title={title} submitLabel="Replace" submit={replace} onClose={onClose}>
      <p class="dropped-programs">Each file goes to the assignment beside it.</p>
      {programs.map(({ name }, i) => (
        <Field key={i} label={name}>
          <Select
            required
            options={options}
            value={chosen.value[i] as string}
            onChange={(key) => (chosen.value = chosen.value.with(i, key))}
          />
        </Field>
      ))}
      {only !== undefined && (
        <pre tabIndex={0} class="program-preview">
          {only.text}
        </pre>
      )}
      {refusals.length > 0 && <Refusals files={refusals} />}
      {keepsText && <p>You keep each text that is replaced, under “Show the other version”.</p>}
    </FormDialog>
  );
}
