/** Renders one page of the manual as HTML. Paths count from the root of the repository, or of the web UI. */

import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { Marked, Renderer } from 'marked';
import { element, escapeXml } from '../../../../shared/diagrams/markup.ts';
import { type ExerciseUrl, formatExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { withoutSolutions } from '../../../../shared/teaching/solutions.ts';
import { findRun, isRunCommand, type RunLink } from './run-links.ts';
import { addDefaults, findAssignment, findExercise, findLesson } from './view-links.ts';

export interface Page {
  readonly title: string;
  readonly body: string;
  /** The files that it links to or shows. */
  readonly targets: readonly string[];
  /** The pages with the output of its commands, by their path. */
  readonly outputs: ReadonlyMap<string, Page>;
  /** The exercises and lessons that it opens, each with the URL of its section. */
  readonly exercises: readonly (ExerciseUrl & { readonly href: string })[];
  readonly lessons: readonly (readonly [name: string, href: string])[];
}

export const isPicture = (path: string): boolean => /\.(?:svg|png|gif)$/.test(path);

export const outputOf = (path: string): string =>
  isPicture(path) ? path : `docs/${path.replace(/^docs\//, '').replace(/\.md$/, '')}.html`;

/** The way from a page to the root of the web UI, such as `../`. */
export const rootOf = (path: string): string => '../'.repeat(outputOf(path).split('/').length - 1);

/** The image is built without the other files, and a contributor has the repository. */
const isPublished = (path: string): boolean => /^(?:docs\/(?!contributing\/)|shared\/).*\.\w+$/.test(path);

const writeCode = (text: string): string =>
  element('pre', { tabindex: 0, translate: 'no' }, element('code', {}, escapeXml(text)));

export const renderSource = (title: string, text: string): Page => ({
  title,
  body: element('h1', { translate: 'no' }, escapeXml(title)) + writeCode(text),
  targets: [],
  outputs: new Map(),
  exercises: [],
  lessons: [],
});

export const isChapter = (path: string): boolean => /^docs\/\d-.*\.md$/.test(path);

/** The link of each `run` and `compare` command. */
async function findRuns(markdown: string): Promise<ReadonlyMap<string, RunLink>> {
  const commands: string[] = [];
  const files: string[] = [];
  const marked = new Marked();
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'codespan') commands.push(token.text);
    else if (token.type === 'code' && token.lang === 'sh') commands.push(...token.text.split('\n'));
    else if (token.type === 'code' && token.lang === 'yaml') files.push(token.text);
  });
  const links = new Map<string, RunLink>();
  for (const command of commands.filter(isRunCommand)) links.set(command, await findRun(command, files));
  return links;
}

/**
 * A link into the web UI stays in its tab, because only that tab has the operator token. Code is the exception: it is
 * used beside its chapter, and `rel="opener"` gives the new tab a copy of the storage.
 */
export async function renderMarkdown(path: string, source: string): Promise<Page> {
  const markdown = withoutSolutions(source);
  const runs = await findRuns(isChapter(path) ? markdown : '');
  const outputs = new Map<string, Page>();
  const root = rootOf(path);
  const slugger = new GithubSlugger();
  const targets: string[] = [];
  const exercises: Page['exercises'][number][] = [];
  const lessons: Page['lessons'][number][] = [];
  let title = '';
  let section = outputOf(path);

  function resolve(href: string): string | undefined {
    if (/^(?:https?:|#)/.test(href)) return href;
    const [file = '', fragment] = href.split('#');
    const target = posix.join(posix.dirname(path), file);
    if (!isPublished(target)) return undefined;
    targets.push(target);
    return `${root}${outputOf(target)}${fragment === undefined ? '' : `#${fragment}`}`;
  }

  function linkExercise(command: string): string | undefined {
    const found = findExercise(command);
    if (found === undefined) return undefined;
    exercises.push({ ...found, href: section });
    return `${root}#view=exercises&${formatExerciseUrl(addDefaults(found))}`;
  }

  function linkCommand(command: string): { readonly href: string; readonly subject: string } | undefined {
    const run = runs.get(command);
    if (run === undefined) {
      const href = linkExercise(command);
      return href === undefined ? undefined : { href, subject: 'exercise' };
    }
    if (run.is !== 'transcript') return { href: `${root}?simulated${run.fragment}`, subject: run.is };
    const target = `docs/transcripts/${run.name}`;
    outputs.set(target, renderSource(command, run.text));
    return { href: root + outputOf(target), subject: run.is };
  }

  const marked = new Marked({
    renderer: {
      heading({ tokens, depth }) {
        const text = this.parser.parseInline(tokens, this.parser.textRenderer);
        const id = slugger.slug(text);
        if (depth === 1) title = text;
        if (depth === 2) section = `${outputOf(path)}#${id}`;
        return element(`h${depth}`, { id }, this.parser.parseInline(tokens));
      },
      link({ href, raw, tokens }) {
        // A bare URL is an example, such as the address of a local server.
        const url = raw.startsWith('[') ? resolve(href) : undefined;
        const text = this.parser.parseInline(tokens);
        if (url === undefined) return text;
        // Another site must not get a tab that has an opener, because it could replace the page in that one.
        return element('a', { href: url, ...(/^https?:/.test(url) && { target: '_blank' }) }, text);
      },
      image: ({ href, text }) => element('img', { src: resolve(href) ?? '', alt: text }),
      html: ({ text }) => escapeXml(text.replaceAll(/<!--.*?-->/gs, '')),
      table(token) {
        return element('div', { class: 'table', tabindex: 0 }, Renderer.prototype.table.call(this, token));
      },
      code({ text, lang }) {
        if (lang !== 'sh') return writeCode(text);
        const links = text
          .split('\n')
          .flatMap((line) => linkCommand(line) ?? [])
          .map(({ href, subject }) => element('a', { class: 'open', href }, `Open this ${subject}`));
        const assignment = findAssignment(text);
        const href = `${root}#view=code&assignment=${assignment}`;
        if (assignment !== undefined)
          links.push(element('a', { class: 'open', href, target: '_blank', rel: 'opener' }, 'Open it in Code'));
        return writeCode(text) + links.join('');
      },
      codespan({ text }) {
        const link = linkCommand(text);
        const code = element('code', { translate: 'no' }, escapeXml(text));
        return link === undefined ? code : element('a', { href: link.href }, code);
      },
      em({ text }) {
        const name = findLesson(text.replaceAll(/\s+/g, ' '));
        if (name === undefined) return false;
        lessons.push([name, section]);
        return element('a', { href: `${root}?simulated=lesson#lesson=${name}` }, escapeXml(text));
      },
    },
  });
  const body = marked.parse(markdown, { async: false });
  return { title, body, targets, outputs, exercises, lessons };
}
