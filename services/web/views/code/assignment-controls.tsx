/** The controls that choose an assignment, open one from its files, and share it by URL. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { groupDigits, maxAssignmentUrlLength } from '../../../../shared/formats/limits.ts';
import { copyText } from '../../components/input/clipboard.ts';
import { Menu } from '../../components/widgets/menu.tsx';
import type { ChosenFiles } from '../../coursework/assignment/chosen-files.ts';
import { isEncodedAssignment } from '../../coursework/assignment/url.ts';
import type { AssignmentLink } from '../../coursework/programs/entries.ts';
import { maxUrlLength } from '../../data/simulation/experiment/shared-run.ts';
import { formatUrlState } from '../../data/state/url-state.ts';
import type { Shown } from './assignment-choice.ts';

interface SelectProps {
  readonly value: string;
  readonly names: readonly string[];
  readonly entries: readonly AssignmentLink[];
  readonly onChoose: (value: string) => void;
}

/** Tells an assignment from the others of its name. `names` are those of Lockstep's own. */
export function labelEntry(value: string, entries: readonly AssignmentLink[], names: readonly string[]): string {
  const index = entries.findIndex((entry) => entry.value === value);
  const name = entries[index]?.name;
  if (name === undefined) return value;
  const earlier = entries.slice(0, index).filter((other) => other.name === name).length;
  return earlier > 0 ? `${name} (opened, ${earlier + 1})` : names.includes(name) ? `${name} (opened)` : name;
}

export function AssignmentSelect({ value, names, entries, onChoose }: SelectProps) {
  return (
    <label>
      Assignment
      <select value={value} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
        {entries.length > 0 && (
          <optgroup label="From a file or a URL">
            {entries.map((entry) => (
              <option key={entry.value} value={entry.value}>
                {labelEntry(entry.value, entries, names)}
              </option>
            ))}
          </optgroup>
        )}
        <optgroup label="Lockstep’s own">
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </optgroup>
      </select>
    </label>
  );
}

const byPath = (files: Iterable<File>): ChosenFiles =>
  new Map([...files].map((file) => [file.webkitRelativePath || file.name, file]));

export function OpenButtons({ onOpen }: { readonly onOpen: (files: ChosenFiles) => void }) {
  const input = useRef<HTMLInputElement>(null);
  function choose(isFolder: boolean): void {
    // Choosing the same files again, after an edit, must count as a change.
    Object.assign(input.current as HTMLInputElement, { value: '', webkitdirectory: isFolder }).click();
  }
  return (
    <>
      <Menu label="Open an assignment">
        <button
          type="button"
          title="The folder of an assignment, with its assignment.yaml"
          onClick={() => choose(true)}
        >
          Folder
        </button>
        <button
          type="button"
          title="An assignment’s YAML file, with the files that it names"
          onClick={() => choose(false)}
        >
          Files
        </button>
      </Menu>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget: { files } }) => files !== null && files.length > 0 && onOpen(byPath(files))}
      />
    </>
  );
}

const isLoopback = (): boolean => /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);

/** Says what an assignment from a file or a URL consists of, and offers its URL. */
export function Sharing({ shown: { opened, value } }: { readonly shown: Shown }) {
  const copyResult = useSignal<string | undefined>(undefined);
  const hidden = opened.assignment.stages.filter(({ isHidden }) => isHidden).length;
  const url = location.origin + location.pathname + formatUrlState({ view: 'code', assignment: value });

  async function copy(): Promise<void> {
    copyResult.value = (await copyText(url))
      ? 'The URL is copied.'
      : 'This page cannot use the clipboard, so copy the URL below.';
  }

  return (
    <div class="folder-note">
      <p>
        {isEncodedAssignment(value) ? (
          <button type="button" onClick={() => void copy()}>
            Copy the URL of this assignment
          </button>
        ) : (
          `This assignment needs more than ${groupDigits(maxAssignmentUrlLength)} characters, so it has no URL. Share its folder.`
        )}{' '}
        {hidden > 0
          ? `Your copy has ${pluralise(hidden, 'hidden stage')}. The URL and the download have none.`
          : 'This assignment is not one of Lockstep’s. Its skeleton runs only when you press Check.'}
      </p>
      {opened.warnings?.map((warning) => (
        <p key={warning} class="folder-warning">
          Warning: {warning}
        </p>
      ))}
      <p role="status" hidden={copyResult.value === undefined}>
        {copyResult.value}
        {url.length > maxUrlLength &&
          ` It has ${groupDigits(url.length)} characters. A chat program may cut it, so put it on a course page as a link.`}
        {isLoopback() &&
          ' It works only on this computer. For a class, open the assignment on a site that students can reach.'}
      </p>
      {copyResult.value !== undefined && (
        <input
          readOnly
          aria-label="URL of this assignment"
          value={url}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      )}
    </div>
  );
}
