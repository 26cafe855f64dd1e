/**
 * A Vite plugin that adds the chapters, and all pages that they lead to, to the build. These pages have no script. An
 * `exercise`, `run` or `compare` command, or a lesson's title in italics, becomes a link; one that cannot be shown fails
 * the build.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { element, escapeXml } from '../../../../shared/diagrams/markup.ts';
import { isChapter, isPicture, outputOf, type Page, renderMarkdown, renderSource, rootOf } from './page.ts';

const repository = fileURLToPath(new URL('../../../..', import.meta.url));
const read = (path: string): Buffer => readFileSync(join(repository, path));

function writeDocument(path: string, { title, body }: Page, chapters: readonly (readonly [string, Page])[]): string {
  const root = rootOf(path);
  const links = chapters.map(([chapter, page]) =>
    element(
      'a',
      { href: root + outputOf(chapter), ...(chapter === path && { 'aria-current': 'page' }) },
      escapeXml(page.title),
    ),
  );
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeXml(title)} - Lockstep</title>
<link rel="icon" type="image/svg+xml" href="${root}favicon.svg">
<link rel="stylesheet" href="${root}docs/manual.css">
</head>
<body>
<nav><a href="${root}">Lockstep</a>${links.join('')}<a href="${root}#view=exercises">Exercises</a></nav>
<main>
${body}
</main>
</body>
</html>
`;
}

interface Manual extends Pick<Page, 'exercises'> {
  /** By their path in the build. */
  readonly files: ReadonlyMap<string, string | Buffer>;
  /** The URL of the first section that names each lesson. */
  readonly lessons: Readonly<Record<string, string>>;
}

export async function renderManual(): Promise<Manual> {
  const first = readdirSync(join(repository, 'docs'))
    .map((name) => `docs/${name}`)
    .filter(isChapter)
    .toSorted();
  const paths = new Set(first);
  const pages = new Map<string, Page>();
  const styles = ['tokens', 'manual'].map((name) => read(`services/web/styles/${name}.css`));
  const files = new Map<string, string | Buffer>([['docs/manual.css', styles.join('\n')]]);
  for (const path of paths) {
    if (isPicture(path)) files.set(path, read(path));
    else if (path.endsWith('.md')) pages.set(path, await renderMarkdown(path, `${read(path)}`));
    else pages.set(path, renderSource(basename(path), `${read(path)}`));
    for (const target of pages.get(path)?.targets ?? []) paths.add(target);
  }
  const chapters = [...pages].slice(0, first.length);
  const outputs = chapters.flatMap(([, page]) => [...page.outputs]);
  for (const [path, page] of [...pages, ...outputs]) files.set(outputOf(path), writeDocument(path, page, chapters));
  // The first chapter lists exercises, but explains none.
  const explaining = chapters.slice(1).map(([, page]) => page);
  return {
    files,
    exercises: explaining.flatMap(({ exercises }) => exercises),
    lessons: Object.fromEntries(explaining.flatMap(({ lessons }) => lessons).toReversed()),
  };
}

export async function manual(): Promise<Plugin> {
  const { files, exercises, lessons } = await renderManual();
  return {
    name: 'manual',
    config: () => ({
      define: { EXERCISE_SECTIONS: JSON.stringify(exercises), LESSON_SECTIONS: JSON.stringify(lessons) },
    }),
    generateBundle() {
      for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
    },
  };
}
