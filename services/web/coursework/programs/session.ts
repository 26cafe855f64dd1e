/** What the Code view shares with the lab record: the saved texts, the language, and the checker with its Python. */
import { signal } from '@preact/signals';
import { storage } from '../../data/storage/storage.ts';
import type { Opened } from '../assignment/opened.ts';
import { type Language, languages, type Program } from '../program-runner/messages.ts';
import { type Check, createChecker } from './checker.ts';
import { createDrafts } from './drafts.ts';

export const drafts = createDrafts(storage.browser);
export const language = signal<Language>(languages.find((name) => name === drafts.read('language')) ?? 'python');
export const checker = createChecker(
  () => new Worker(new URL('../program-runner/program-worker.ts', import.meta.url), { type: 'module' }),
);

storage.removals.subscribe(checker.clear);

/** Also remembers whether the text passed. With `reportAs`, the check goes on after a stage has failed. */
export async function checkProgram(opened: Opened, program: Program, reportAs?: string): Promise<Check> {
  const { assignment, key } = opened;
  const removals = storage.removals.peek();
  const check = await checker.start({ assignment, program, ...(reportAs !== undefined && { reportAs }) });
  const { is } = check.status;
  if (removals === storage.removals.peek() && (is === 'passed' || is === 'failed' || is === 'hung'))
    drafts.recordCheck(`${key}.${program.language}`, program.main.text, is === 'passed');
  return check;
}
