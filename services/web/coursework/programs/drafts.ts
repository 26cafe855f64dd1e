/**
 * The stored programs. A program's key is that of its assignment and its language, as in `bully.python`.
 * Beside it are `passed.KEY`, the text that passed last, and `other.KEY.ID`. A program for a lecturer's assignment also
 * has `file.KEY` and `skeleton.KEY`. These keys are a stored format.
 */
import { batch } from '@preact/signals';
import { isFromFolder, parseProgramKey } from '../../../starter/program-key.ts';
import { type Area, newId, programsPrefix as prefix } from '../../data/storage/stored-data.ts';
import { type Language, languages } from '../program-runner/messages.ts';

/** A second text of a program: two tabs have both changed it, or saved work has replaced it. */
export interface OtherText {
  readonly key: string;
  readonly text: string;
}

const originalKeyOf = (key: string): string => /^other\.(.+)\.[^.]+$/.exec(key)?.[1] ?? key;

/** The methods that only read also read a signal. */
export interface Drafts {
  read(key: string): string | undefined;
  /** For a choice, such as the language. The last tab to write wins. */
  write(key: string, text: string): void;
  /** A program may have only other texts. */
  listPrograms(): readonly string[];
  /** `seen` is the stored text that the student has changed. Any other stored text is kept as an `OtherText`. */
  save(key: string, text: string, seen: string | undefined): void;
  /** Keeps a text that has gone from the storage, but only until the page is closed. */
  hold(key: string, text: string): void;
  /** Stores what only a lecturer's assignment tells about a program. It does nothing for other assignments. */
  describe(key: string, fileName: string, skeleton?: string): void;
  fileNameOf(key: string): string | undefined;
  skeletonOf(key: string): string | undefined;
  /** Removes one `OtherText`. */
  remove(key: string): void;
  /** The programs of which some text lasts only until the page is closed. */
  listUnsaved(): readonly string[];
  otherTextsOf(key: string): readonly OtherText[];
  addOtherText(key: string, text: string): void;
  /** Makes `text` an `OtherText`, before it is replaced. Returns `false` if a stored text would be left only in memory. */
  setAside(key: string, text: string): boolean;
  /**
   * A corrected assignment has another key than the first version, but the same name. Returns the text that was saved
   * last for that name, unless its key is `ownKey`.
   */
  readNamesake(name: string, language: string, ownKey: string): string | undefined;
  /** The program that was saved last for an assignment of this name. */
  lastKeyOf(name: string, language: string): string | undefined;
  /** The language that was chosen, changed or checked last for an assignment. */
  languageOf(assignment: string): Language | undefined;
  chooseLanguage(assignment: string, language: Language): void;
  recordCheck(key: string, text: string, hasPassed: boolean): void;
  /** Whether exactly this text has passed every stage. */
  hasPassed(key: string, text: string): boolean;
}

export function createDrafts(area: Area): Drafts {
  const withoutPrefix = (keys: readonly string[]): readonly string[] =>
    keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  const newCopyKey = (key: string): string => `${prefix}other.${key}.${newId()}`;
  const copyKeyFor = (key: string, text: string): string => {
    const same = drafts.otherTextsOf(key).find((other) => other.text === text);
    return same === undefined ? newCopyKey(key) : prefix + same.key;
  };
  const drafts: Drafts = {
    read: (key) => area.read(prefix + key),
    write: (key, text) => void area.write(prefix + key, text),
    listPrograms: () => [...new Set(withoutPrefix(area.keys()).map(originalKeyOf))].filter(parseProgramKey).toSorted(),
    save: (key, text, seen) =>
      batch(() => {
        area.write(prefix + key, text, { seen, copyKey: newCopyKey(key) });
        const program = parseProgramKey(key);
        if (program === undefined || drafts.read(key) !== text) return;
        drafts.write(`last.${program.name}.${program.language}`, key);
        drafts.chooseLanguage(program.assignment, program.language);
      }),
    hold: (key, text) => area.hold(prefix + key, text),
    describe(key, fileName, skeleton) {
      if (!isFromFolder(key)) return;
      if (drafts.fileNameOf(key) !== fileName) drafts.write(`file.${key}`, fileName);
      if (skeleton !== undefined && drafts.skeletonOf(key) !== skeleton) drafts.write(`skeleton.${key}`, skeleton);
    },
    fileNameOf: (key) => drafts.read(`file.${key}`),
    skeletonOf: (key) => drafts.read(`skeleton.${key}`),
    remove: (key) => area.remove(prefix + key),
    listUnsaved: () => [...new Set(withoutPrefix(area.unsavedKeys()).map(originalKeyOf))].filter(parseProgramKey),
    otherTextsOf: (key) =>
      withoutPrefix(area.keys())
        .filter((each) => each.startsWith(`other.${key}.`))
        .map((each) => ({ key: each, text: drafts.read(each) ?? '' })),
    addOtherText: (key, text) => void area.write(copyKeyFor(key, text), text),
    setAside(key, text) {
      if (!area.unsavedKeys().includes(prefix + key)) return area.tryWrite(copyKeyFor(key, text), text);
      drafts.addOtherText(key, text);
      return true;
    },
    readNamesake(name, language, ownKey) {
      const key = drafts.lastKeyOf(name, language);
      return key === undefined || key === ownKey ? undefined : drafts.read(key);
    },
    lastKeyOf: (name, language) => drafts.read(`last.${name}.${language}`),
    languageOf: (assignment) => languages.find((each) => each === drafts.read(`language.${assignment}`)),
    chooseLanguage: (assignment, language) => drafts.write(`language.${assignment}`, language),
    recordCheck(key, text, hasPassed) {
      // A program can be removed during its check.
      if (drafts.read(key) !== undefined && (hasPassed || drafts.hasPassed(key, text)))
        drafts.write(`passed.${key}`, hasPassed ? text : '');
    },
    hasPassed: (key, text) => text !== '' && drafts.read(`passed.${key}`) === text,
  };
  return drafts;
}
