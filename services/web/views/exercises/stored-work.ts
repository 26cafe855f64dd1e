/** Moves a student's work between this browser and a `SavedWork`. The functions that only read also read signals. */
import { batch } from '@preact/signals';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { type ProgramKey, parseProgramKey } from '../editor/work/drafts.ts';
import { keepNewest, readEntries, writeEntries } from '../editor/work/entries.ts';
import { drafts } from '../editor/work/session.ts';
import { isSameInput } from './saved-work/remembered.ts';
import { fileNameOf, type SavedWork } from './saved-work/zip-writer.ts';
import { findProgram, isProgram, remembered, sheetAssignments } from './sheet.ts';

export function collectWork(): SavedWork {
  const inRecord = sheetAssignments.map((name) => `${name}.${findProgram(name)?.language}`);
  const programs = drafts
    .listPrograms()
    .map((key) => ({
      ...(parseProgramKey(key) as ProgramKey),
      key,
      text: drafts.read(key) ?? '',
      otherTexts: drafts.otherTextsOf(key).map(({ text }) => text),
      isInRecord: inRecord.includes(key),
    }))
    .filter(
      ({ assignment, language, text, otherTexts }) => otherTexts.length > 0 || isProgram(assignment, language, text),
    );
  const assignments = readEntries(drafts).filter(({ name }) => programs.some((program) => program.name === name));
  return { numbers: remembered.state.value.numbers, programs, assignments };
}

type Part = Pick<SavedWork, 'numbers' | 'programs'>;

/** Names the programs, and then the tasks that have numbers. */
export function listWork({ numbers, programs }: Part): readonly string[] {
  const tasks = sheetTasks.filter(({ task }) => task in numbers).map(({ number }) => number);
  const which = tasks.length === sheetTasks.length ? 'all tasks' : formatAll(tasks);
  return [...programs.map(fileNameOf), ...(tasks.length === 0 ? [] : [`the numbers of ${which}`])];
}

/** The work in this browser that differs from `opened`, and the work that `opened` does not have. */
export function compareWith(opened: SavedWork): { readonly replaced: Part; readonly extra: Part } {
  const { numbers, programs } = collectWork();
  const texts = new Map(opened.programs.map(({ key, text }) => [key, text]));
  const tasks = Object.entries(numbers);
  return {
    replaced: {
      numbers: Object.fromEntries(tasks.filter(([task, input]) => !isSameInput(input, opened.numbers[task] ?? input))),
      programs: programs.filter(({ key, text }) => text !== (texts.get(key) ?? text)),
    },
    extra: {
      numbers: Object.fromEntries(tasks.filter(([task]) => !(task in opened.numbers))),
      programs: programs.filter(({ key }) => !texts.has(key)),
    },
  };
}

export const storeWork = (opened: SavedWork, removesExtra: boolean): void =>
  batch(() => {
    const { extra } = compareWith(opened);
    if (removesExtra) for (const { key } of extra.programs) drafts.remove(key);
    if (Object.keys({ ...opened.numbers, ...(removesExtra && extra.numbers) }).length > 0)
      remembered.replaceAll({ ...(!removesExtra && extra.numbers), ...opened.numbers });
    for (const { key, text, otherTexts } of opened.programs) {
      drafts.save(key, text, drafts.read(key));
      for (const other of otherTexts) drafts.addOtherText(key, other);
    }
    for (const { assignment, language, isInRecord } of opened.programs)
      if (isInRecord) drafts.chooseLanguage(assignment, language);
    if (opened.assignments.length > 0)
      writeEntries(drafts, keepNewest([...opened.assignments, ...readEntries(drafts)]));
  });
