/** Opens an assignment from the files that the user has chosen: a whole folder, or single files of it. */

import { decodeText } from '../../../../shared/formats/text.ts';
import { mainFileName, versionKey } from '../../../../shared/teaching/assignments/folder/fields.ts';
import { fileTooLarge, maxFileBytes } from '../../../../shared/teaching/assignments/limits.ts';
import { type OpenResult, openFolder } from './opened.ts';

/** The keys are paths with `/`. A file that was chosen without its folder has only its name. */
export type ChosenFiles = ReadonlyMap<string, Blob>;

type Content = Uint8Array | { readonly refused: string };

const baseNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const depthOf = (path: string): number => path.split('/').length;

export async function readContent(file: Blob): Promise<Content> {
  if (file.size > maxFileBytes) return fileTooLarge;
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch (error) {
    return { refused: (error as Error).message };
  }
}

/** The candidates for the main file: `assignment.yaml`, or else the YAML files that look like an assignment. */
async function findMainFiles(files: ChosenFiles): Promise<readonly string[]> {
  const nearest = (paths: readonly string[]): readonly string[] => {
    const depth = paths.reduce((least, path) => Math.min(least, depthOf(path)), Number.POSITIVE_INFINITY);
    return paths.filter((path) => depthOf(path) === depth);
  };
  const yaml = [...files.keys()].filter((path) => /\.ya?ml$/i.test(path));
  const named = yaml.filter((path) => baseNameOf(path) === mainFileName);
  if (named.length > 0 || yaml.length === 1) return nearest(named.length > 0 ? named : yaml);
  const marked: string[] = [];
  for (const path of nearest(yaml)) {
    const content = await readContent(files.get(path) as Blob);
    if (content instanceof Uint8Array && decodeText(content).includes(versionKey)) marked.push(path);
  }
  return marked;
}

/**
 * Reads only the files that the assignment names, so the folder may also hold solutions or submissions. `unused` has
 * their paths.
 */
export async function openChosenFiles(
  files: ChosenFiles,
): Promise<OpenResult & { readonly unused: readonly string[] }> {
  const unused = new Set(files.keys());
  const refuse = (error: string) => ({ ok: false, error, unused: [...unused] }) as const;
  const [main, ...others] = await findMainFiles(files);
  if (main === undefined) return refuse(`There is no ${mainFileName} among the files that you chose.`);
  if (others.length > 0) return refuse(`There are several assignments: ${[main, ...others].join(', ')}. Choose one.`);
  const folder = main.slice(0, -baseNameOf(main).length);
  const absent = { refused: `you did not choose it. Open the whole folder, or choose it together with ${main}` };
  const contents = new Map<string, Content | undefined>();
  // The reader is synchronous, so each attempt finds out which files the next one needs.
  for (;;) {
    const wanted = new Set<string>();
    const get = (name: string): Content | undefined =>
      contents.has(name) ? contents.get(name) : void wanted.add(name);
    const result = openFolder({ get }, baseNameOf(main));
    if (wanted.size === 0) return { ...result, unused: [...unused] };
    for (const name of wanted) {
      const path = folder === '' && !files.has(name) ? baseNameOf(name) : folder + name;
      const file = files.get(path);
      unused.delete(path);
      contents.set(name, file === undefined ? (folder === '' ? absent : undefined) : await readContent(file));
    }
  }
}
