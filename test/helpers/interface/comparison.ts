/** Decides which of the names of `names.ts` a release promises, and which a later one has dropped in silence. */

const lastWordOf = (name: string): string => name.slice(name.lastIndexOf(' ') + 1);
/** `nodes.clock` is two words, and `--no-wait` and `/api/state` are one each. */
const wordsIn = (text: string): readonly string[] => text.match(/[\w/-]+(?::[\w-]+)*/g) ?? [];

/** The words of each line's code. In the tables of the metrics, the values of a label follow it in brackets. */
function listCodeWords(markdown: string): readonly ReadonlySet<string>[] {
  return markdown.split(/^```.*$/m).flatMap((part, index) => {
    const isCodeBlock = index % 2 === 1;
    const codeIn = (line: string) => (isCodeBlock ? line : (line.match(/`[^`]+`(?: \([\w, -]+\))?/g) ?? []).join(' '));
    return part.split('\n').map((line) => new Set(wordsIn(codeIn(line))));
  });
}

/** A nested key counts if a line shows it together with its parent. `TASK.md` shows all names of a library. */
export function selectDocumented(names: readonly string[], docs: string): readonly string[] {
  const lines = listCodeWords(docs);
  const isShown = (words: readonly string[]) => lines.some((line) => words.every((word) => line.has(word)));
  return names.filter((name) => {
    const path = wordsIn(lastWordOf(name));
    return name.startsWith('library ') || path.every((_, i) => isShown(path.slice(Math.max(0, i - 1), i + 1)));
  });
}

/** The names that are gone, and that the changelog's top section does not show as code. A name covers its parts. */
export function findUnannounced(
  recorded: readonly string[],
  present: readonly string[],
  changelog: string,
): readonly string[] {
  const [, topSection = ''] = changelog.split(/^## /m);
  const announced = new Set(listCodeWords(topSection).flatMap((words) => [...words]));
  const gone = [...new Set(recorded).difference(new Set(present))];
  return gone
    .filter((name) => !gone.some((whole) => name.startsWith(`${whole} `) || name.startsWith(`${whole}.`)))
    .filter((name) => !announced.has(wordsIn(lastWordOf(name)).at(-1) ?? name));
}
