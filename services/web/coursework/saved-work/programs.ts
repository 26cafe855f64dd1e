/**
 * Which stored texts are programs, how one is replaced, what their files are called, and which language counts. The
 * functions read signals.
 */
import { programNameOf } from '../../../starter/languages.ts';
import { isFromFolder, type ProgramKey, parseProgramKey } from '../../../starter/program-key.ts';
import { listSkeletonVersions } from '../../../starter/skeleton-versions.ts';
import { type Language, languages, type SourceFile } from '../program-runner/messages.ts';
import type { Drafts } from '../programs/drafts.ts';
import { readEntries } from '../programs/entries.ts';

const withoutSpace = (text: string): string => text.replaceAll(/\s/g, '');

const skeletons: ReadonlySet<string> = new Set(
  Object.values(
    import.meta.glob<string>(['../../../starter/{python,javascript,examples/*}/*.{py,mjs}', '!**/lockstep.*'], {
      query: '?raw',
      import: 'default',
      eager: true,
    }),
  )
    .flatMap(listSkeletonVersions)
    .map(withoutSpace),
);

/** An empty text is no program, and neither is a skeleton in which only white space has changed. */
export function isProgram(drafts: Drafts, key: string, text: string): boolean {
  const bare = withoutSpace(text);
  return bare !== '' && !skeletons.has(bare) && bare !== withoutSpace(drafts.skeletonOf(key) ?? '');
}

/** The text that is replaced becomes an other text. */
export function replaceText(drafts: Drafts, key: string, text: string): void {
  const old = drafts.read(key);
  const mayReplace = old === undefined || old === text || !isProgram(drafts, key, old) || drafts.setAside(key, old);
  // Without room for a copy, the old text counts as unseen, and so stays in the storage.
  drafts.save(key, text, mayReplace ? old : undefined);
  if (drafts.listUnsaved().includes(key)) return;
  for (const other of drafts.otherTextsOf(key)) if (other.text === text) drafts.remove(other.key);
}

/** A lecturer's skeleton may have another name than the assignment. */
export function fileNameOf(drafts: Drafts, key: string): string {
  const { name, language } = parseProgramKey(key) as ProgramKey;
  return drafts.fileNameOf(key) ?? programNameOf(name, language);
}

/**
 * Reads the file names that the storage lacks from the assignments. That code is large, and is loaded
 * only if it is needed. If it cannot be loaded, a file has the name of its assignment.
 */
export async function recoverFileNames(drafts: Drafts): Promise<void> {
  const isUnnamed = (key: string): boolean => isFromFolder(key) && drafts.fileNameOf(key) === undefined;
  const names = drafts.listPrograms().flatMap((key) => (isUnnamed(key) ? parseProgramKey(key)?.name : []));
  const entries = readEntries(drafts).filter(({ name }) => names.includes(name));
  if (entries.length === 0) return;
  const reader = await import('./zip-reader.ts').catch(() => undefined);
  for (const [key, skeleton] of (await reader?.readSkeletons(entries)) ?? [])
    if (drafts.listPrograms().includes(key)) drafts.describe(key, skeleton.name, skeleton.text);
}

export interface SavedProgram extends SourceFile {
  readonly language: Language;
  readonly hasPassed: boolean;
}

/**
 * The record takes the first: the one that was chosen, changed or checked last. If the storage does not say
 * which that is, it takes one that has passed, or else the one in the language of the Code view.
 */
export function listPrograms(drafts: Drafts, assignment: string): readonly SavedProgram[] {
  const rankOf = ({ language, hasPassed }: SavedProgram): number =>
    [language === drafts.languageOf(assignment), hasPassed, language === drafts.read('language'), true].indexOf(true);
  return languages
    .flatMap((language) => {
      const key = `${assignment}.${language}`;
      const text = drafts.read(key) ?? '';
      return isProgram(drafts, key, text)
        ? [{ language, name: fileNameOf(drafts, key), text, hasPassed: drafts.hasPassed(key, text) }]
        : [];
    })
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
