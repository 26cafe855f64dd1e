/** Renders one page of the manual as HTML. Paths count from the root of the repository, or of the web UI. */
import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { Marked, Renderer } from 'marked';
import { element, escapeXml } from '../../../../shared/simulation/diagram/markup.ts';
import { type ExerciseUrl, formatExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { withoutSolutions } from '../../../../shared/teaching/solutions.ts';
import { addDefaults, findAssignment, findExercise } from './view-links.ts';

export interface Page {
  readonly title: string;
  readonly body: string;
  /** The files that it links to or shows. */
  readonly targets: readonly string[];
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

const writeCode = (text: string): string => element('pre', { tabindex: 0 }, element('code', {}, escapeXml(text)));

export const renderSource = (path: string, text: string): Page => ({
  title: posix.basename(path),
  body: element('h1', {}, escapeXml(posix.basename(path))) + writeCode(text),
  targets: [],
  exercises: [],
  lessons: [],
});

export function renderMarkdown(path: string, markdown: string, lessonNames: ReadonlyMap<string, string>): Page {
  const [root, slugger] = [rootOf(path), new GithubSlugger()];
  const targets: string[] = [];
  const exercises: Page['exercises'][number][] = [];
  const lessons: Page['lessons'][number][] = [];
  let [title, section] = ['', outputOf(path)];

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
        return url === undefined ? text : element('a', { href: url }, text);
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
          .flatMap((line) => linkExercise(line) ?? [])
          .map((href) => element('a', { class: 'open', href }, 'Open this exercise'));
        const assignment = findAssignment(text);
        const href = `${root}#view=code&assignment=${assignment}`;
        if (assignment !== undefined)
          links.push(element('a', { class: 'open', href, target: '_blank' }, 'Open it in Code'));
        return writeCode(text) + links.join('');
      },
      codespan({ text }) {
        const href = linkExercise(text);
        return href !== undefined && element('a', { href }, element('code', {}, escapeXml(text)));
      },
      em({ text }) {
        const name = lessonNames.get(text.replaceAll(/\s+/g, ' '));
        if (name === undefined) return false;
        lessons.push([name, section]);
        // A simulated cluster suits every lesson, and needs no token.
        return element('a', { href: `${root}?simulated#lesson=${name}`, target: '_blank' }, escapeXml(text));
      },
    },
  });
  const body = marked.parse(withoutSolutions(markdown), { async: false });
  return { title, body, targets, exercises, lessons };
}
