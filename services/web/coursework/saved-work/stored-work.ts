/** Moves a student's work between a browser and a `SavedWork`. The functions that only read also read signals. */
import { batch } from '@preact/signals';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { type SheetTask, sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import type { Flag, Input } from '../../../../shared/teaching/exercises/fields.ts';
import { programNameOf } from '../../../starter/languages.ts';
import { isFromFolder, type ProgramKey, parseProgramKey } from '../../../starter/program-key.ts';
import type { StoredData } from '../../data/storage/stored-data.ts';
import type { Drafts } from '../programs/drafts.ts';
import { keepNewest, readEntries, writeEntries } from '../programs/entries.ts';
import { fileNameOf, isProgram, listPrograms, recoverFileNames, replaceText } from './programs.ts';
import { type Numbers, type Remembered, withoutEmptyFields } from './remembered.ts';
import { type SavedWork, type WorkProgram, writeWorkZip } from './zip-writer.ts';

export interface Stores {
  readonly storage: StoredData;
  readonly drafts: Drafts;
  readonly remembered: Remembered;
}

function collectProgram(drafts: Drafts, key: string): WorkProgram {
  const program = parseProgramKey(key) as ProgramKey;
  const stored = drafts.read(key) ?? '';
  const text = isProgram(drafts, key, stored) ? stored : undefined;
  const others = new Set(drafts.otherTextsOf(key).map((other) => other.text));
  return {
    ...program,
    key,
    fileName: fileNameOf(drafts, key),
    text,
    otherTexts: [...others].filter((other) => other !== text && isProgram(drafts, key, other)).toSorted(),
    isChosen: listPrograms(drafts, program.assignment)[0]?.language === program.language,
  };
}

const textsOf = ({ text, otherTexts }: WorkProgram): readonly string[] =>
  text === undefined ? otherTexts : [text, ...otherTexts];

export function collectWork({ drafts, remembered }: Stores): SavedWork {
  // Of several versions of a lecturer's assignment, the one that was changed last comes first.
  const rankOf = (program: WorkProgram): number =>
    [!isFromFolder(program.key), drafts.lastKeyOf(program.name, program.language) === program.key, true].indexOf(true);
  const programs = drafts
    .listPrograms()
    .map((key) => collectProgram(drafts, key))
    .filter((program) => textsOf(program).length > 0)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const assignments = readEntries(drafts).filter(({ name }) => programs.some((program) => program.name === name));
  return { numbers: remembered.state.value.numbers, programs, assignments };
}

export async function zipWork(stores: Stores): Promise<Uint8Array<ArrayBuffer>> {
  await recoverFileNames(stores.drafts);
  stores.storage.catchUp();
  return writeWorkZip(collectWork(stores));
}

type Part = Pick<SavedWork, 'numbers' | 'programs'>;

export function nameProgram({ key, name, language, fileName = programNameOf(name, language) }: WorkProgram): string {
  return isFromFolder(key) ? `${fileName} (${name})` : fileName;
}

/** Names the programs, and then the tasks that have numbers. */
export function listWork({ numbers, programs }: Part): readonly string[] {
  const tasks = sheetTasks.filter(({ task }) => task in numbers).map(({ number }) => number);
  const which = tasks.length === sheetTasks.length ? 'all tasks' : formatAll(tasks);
  return [...programs.map(nameProgram), ...(tasks.length === 0 ? [] : [`the numbers of ${which}`])];
}

/** Whether `whole` has all that is typed in `part`. An empty field has nothing to lose. */
const isPartOf = (part: Input, whole: Input): boolean =>
  Object.entries(withoutEmptyFields(part)).every(([flag, text]) => whole[flag as Flag] === text);

/** The tasks for which the student has typed numbers that neither the file nor the task's example has. */
const listConflicts = (own: Numbers, opened: Numbers): readonly SheetTask[] =>
  sheetTasks.filter(({ task, input: example }) => {
    const typed = own[task];
    const inFile = opened[task];
    return typed !== undefined && inFile !== undefined && !isPartOf(typed, inFile) && !isPartOf(typed, example);
  });

export interface Comparison {
  /** The browser's programs for which the file has another text. */
  readonly replaced: readonly WorkProgram[];
  readonly conflicts: readonly SheetTask[];
  /** The browser's other work that the file does not have in full. */
  readonly extra: Part;
}

export function compareWork(own: SavedWork, opened: SavedWork): Comparison {
  const inFile = new Map(opened.programs.map((program) => [program.key, program]));
  const isReplaced = ({ key, text }: WorkProgram): boolean =>
    text !== undefined && text !== (inFile.get(key)?.text ?? text);
  const hasExtraText = (program: WorkProgram): boolean => {
    const other = inFile.get(program.key);
    return other === undefined || textsOf(program).some((text) => !textsOf(other).includes(text));
  };
  const tasks = Object.entries(own.numbers);
  return {
    replaced: own.programs.filter(isReplaced),
    conflicts: listConflicts(own.numbers, opened.numbers),
    extra: {
      numbers: Object.fromEntries(tasks.filter(([task]) => !(task in opened.numbers))),
      programs: own.programs.filter((program) => !isReplaced(program) && hasExtraText(program)),
    },
  };
}

function storeProgram(drafts: Drafts, { key, fileName, text, otherTexts }: WorkProgram): void {
  if (text !== undefined) replaceText(drafts, key, text);
  for (const other of otherTexts) if (other !== drafts.read(key)) drafts.addOtherText(key, other);
  if (fileName !== undefined) drafts.describe(key, fileName);
}

/** What happens to the work that the browser already has. */
export type Opening = 'keep' | 'remove';

/**
 * A task holds only one set of numbers. In a conflict the browser's stay, because the others are still in the file,
 * unless the student has chosen the file's (`taken`). Returns the tasks whose numbers in the file were not opened.
 */
export function storeWork(
  { storage, drafts, remembered }: Stores,
  opened: SavedWork,
  opening: Opening,
  taken: readonly SheetTask[] = [],
): readonly SheetTask[] {
  // This is outside the batch, because the stores must drop what they hold in memory before they get the new work.
  if (opening === 'remove') storage.removeWork();
  else storage.catchUp();
  const kept = listConflicts(remembered.state.value.numbers, opened.numbers).filter((task) => !taken.includes(task));
  batch(() => {
    for (const task of sheetTasks) {
      const input = opened.numbers[task.task];
      if (input !== undefined && !kept.includes(task)) remembered.remember(task, input, remembered.inputOf(task));
    }
    // The first of several versions must be the one that was changed last.
    for (const program of opened.programs.toReversed()) storeProgram(drafts, program);
    for (const { assignment, language, isChosen } of opened.programs)
      if (isChosen) drafts.chooseLanguage(assignment, language);
    if (opened.assignments.length > 0)
      writeEntries(drafts, keepNewest(drafts, [...opened.assignments, ...readEntries(drafts)]));
  });
  return kept;
}
