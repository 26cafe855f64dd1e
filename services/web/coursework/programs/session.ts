/** What the Code view shares with the lab record: the saved texts, the language, and the checker with its Python. */
import { signal } from '@preact/signals';
import type { Assignment } from '../../../../shared/teaching/assignments/types.ts';
import { storage } from '../../data/storage/storage.ts';
import type { Opened } from '../assignment/opened.ts';
import { type CheckReport, type Language, languages, type Program } from '../program-runner/messages.ts';
import { argumentOf } from './archive.ts';
import { type Check, createChecker } from './checker.ts';
import { createDrafts } from './drafts.ts';

export const drafts = createDrafts(storage.browser);
export const language = signal<Language>(languages.find((name) => name === drafts.read('language')) ?? 'python');
export const checker = createChecker(
  () => new Worker(new URL('../program-runner/program-worker.ts', import.meta.url), { type: 'module' }),
);

/** The newest report of each assignment. A check takes seconds, and the lab record needs one for every program. */
let reports = new WeakMap<Assignment, { readonly program: Program; readonly report: CheckReport }>();

storage.removals.subscribe(() => {
  checker.clear();
  reports = new WeakMap();
});

/** The report of an earlier check of the same text. */
export function findReport({ assignment }: Opened, { language, main }: Program): CheckReport | undefined {
  const last = reports.get(assignment);
  return last?.program.language === language && last.program.main.text === main.text ? last.report : undefined;
}

/** Also remembers the result. */
export async function checkProgram(opened: Opened, program: Program, { keepsGoing = false } = {}): Promise<Check> {
  const { assignment, key } = opened;
  const removals = storage.removals.peek();
  const check = await checker.start({ assignment, program, reportAs: argumentOf(opened), keepsGoing });
  if (removals !== storage.removals.peek()) return check;
  const { is } = check.status;
  if (is === 'passed' || is === 'failed' || is === 'hung')
    drafts.recordCheck(`${key}.${program.language}`, program.main.text, is === 'passed');
  if (check.report !== undefined) reports.set(assignment, { program, report: check.report });
  return check;
}
