/** Which assignment the Code view shows, and which ones it offers. This file has no view code. */
import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type ChosenFiles, openChosenFiles } from '../../coursework/assignment/chosen-files.ts';
import type { Opened, OpenResult } from '../../coursework/assignment/opened.ts';
import { decodeAssignment, encodeAssignment, isEncodedAssignment } from '../../coursework/assignment/url.ts';
import type { Drafts } from '../../coursework/programs/drafts.ts';
import { type AssignmentLink, keepNewest, readEntries, writeEntries } from '../../coursework/programs/entries.ts';

export interface Shown {
  readonly opened: Opened;
  readonly value: string;
  /** Another number for each assignment that is opened, even if only its hidden stages differ. */
  readonly serial: number;
}

export interface Choice {
  readonly shown: ReadonlySignal<Shown | undefined>;
  /** The assignments that were opened from a file or a URL, the newest first. */
  readonly entries: ReadonlySignal<readonly AssignmentLink[]>;
  /** Why the last assignment was not opened, with one mistake on each line. */
  readonly error: ReadonlySignal<string | undefined>;
  /** Shows the assignment that the URL names. Without one, or if that fails, it shows the last one or `bully`. */
  show(value: string | undefined): Promise<void>;
  /** Returns the paths of the files that it has not read as part of an assignment. */
  openFiles(files: ChosenFiles): Promise<readonly string[]>;
  /** The entries and the assignments of these names, without those that cannot be opened. It shows none of them. */
  openAll(names: readonly string[]): Promise<readonly Pick<Shown, 'value' | 'opened'>[]>;
}

/** Starts the value of an assignment that is too large for a URL. It lasts until the page is closed. */
const unsharedPrefix = 'folder.';

/**
 * `inUrl` gets the value of each assignment that is opened. A value that cannot be opened stays in it, so that the user
 * can see whether the URL was cut off. `openPackaged` returns an assignment that is part of Lockstep.
 */
export function createChoice(
  drafts: Drafts,
  inUrl: Signal<string | undefined>,
  openPackaged: (name: string) => Opened | undefined,
): Choice {
  const shown = signal<Shown | undefined>(undefined);
  const entries = signal(readEntries(drafts));
  const error = signal<string | undefined>(undefined);
  /** An assignment from a file keeps its hidden stages here, and nowhere else. */
  const known = new Map<string, Shown>();
  let serial = 0;
  let latestRequest = 0;

  function display(value: string, opened: Opened): void {
    const before = known.get(value);
    const next = before?.opened === opened ? before : { opened, value, serial: ++serial };
    known.set(value, next);
    shown.value = next;
    if (error.peek() === undefined) inUrl.value = value;
    if (!value.startsWith(unsharedPrefix)) drafts.write('assignment', value);
    const added = opened.studentsCopy === undefined ? [] : [{ name: opened.assignment.name, value }];
    // Another tab, or a zip file that was opened, may have added entries.
    entries.value = keepNewest(drafts, [...added, ...entries.peek(), ...readEntries(drafts)]);
    if (added.length > 0)
      writeEntries(
        drafts,
        entries.peek().filter((entry) => isEncodedAssignment(entry.value)),
      );
  }

  async function open(value: string): Promise<OpenResult> {
    const opened = known.get(value)?.opened ?? openPackaged(value);
    if (opened !== undefined) return { ok: true, opened };
    if (isEncodedAssignment(value)) return decodeAssignment(value);
    return {
      ok: false,
      error: value.startsWith(unsharedPrefix)
        ? 'That assignment is too large for a URL. Open its folder again.'
        : `There is no assignment “${value.slice(0, 64)}”.`,
    };
  }

  return {
    shown,
    entries,
    error,
    async show(wanted) {
      const request = ++latestRequest;
      let problem: string | undefined;
      for (const value of [wanted, shown.peek()?.value, drafts.read('assignment'), 'bully']) {
        const result = value === undefined ? undefined : await open(value);
        if (request !== latestRequest) return;
        if (value !== undefined && result?.ok) {
          error.value = problem;
          return display(value, result.opened);
        }
        if (value === wanted && result?.ok === false) problem = result.error;
      }
    },
    async openFiles(files) {
      const request = ++latestRequest;
      const result = await openChosenFiles(files);
      const encoded = result.ok ? await encodeAssignment(result.opened) : undefined;
      if (request !== latestRequest) return [];
      error.value = result.ok ? undefined : result.error;
      if (result.ok) display(encoded ?? result.opened.key, result.opened);
      return result.unused;
    },
    async openAll(names) {
      const all = [];
      for (const value of [...entries.peek().map((entry) => entry.value), ...names]) {
        const result = await open(value);
        if (result.ok) all.push({ value, opened: result.opened });
      }
      return all;
    },
  };
}
