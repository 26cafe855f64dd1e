/** A student's browser, in memory. */
import { type Opened, openFolder } from '../../../services/web/coursework/assignment/opened.ts';
import { encodeAssignment } from '../../../services/web/coursework/assignment/url.ts';
import { createDrafts } from '../../../services/web/coursework/programs/drafts.ts';
import { keepNewest, readEntries, writeEntries } from '../../../services/web/coursework/programs/entries.ts';
import { starterProgram } from '../../../services/web/coursework/programs/starter-files.ts';
import { createRemembered } from '../../../services/web/coursework/saved-work/remembered.ts';
import { type MemoryStorage, pageOn } from './storage.ts';

export function browserOn(local: MemoryStorage, session?: MemoryStorage) {
  const storage = pageOn(local, session);
  return { storage, drafts: createDrafts(storage.browser), remembered: createRemembered(storage) };
}

/** Its only stage is one of `ring`. */
export async function lecturersAssignment(name: string, skeleton?: string, task = 'Elect a leader.') {
  const yaml = `lockstep-assignment: 2
name: ${name}
description: ${task}
workload: election
${skeleton === undefined ? '' : `skeletons: [${skeleton}]`}
stages:
  - built-in: ring/start
`;
  const files = new Map([['assignment.yaml', yaml]]);
  if (skeleton !== undefined) files.set(skeleton, `# The skeleton of ${name}\npass\n`);
  const result = openFolder(files);
  if (!result.ok) throw new Error(result.error);
  const { opened } = result;
  return { ...opened, files, value: await encodeAssignment(opened) };
}

/** Stores what the Code view stores. */
export function writeInEditor(
  { drafts }: ReturnType<typeof browserOn>,
  { assignment, key, value }: Opened & { readonly value?: string },
  language: Parameters<typeof starterProgram>[1],
  text: string,
): void {
  const { main } = starterProgram(assignment, language);
  if (value !== undefined)
    writeEntries(drafts, keepNewest(drafts, [{ name: assignment.name, value }, ...readEntries(drafts)]));
  drafts.save(`${key}.${language}`, text, drafts.read(`${key}.${language}`));
  drafts.describe(`${key}.${language}`, main.name, main.text);
}
