import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseUrlState } from '../../../../services/web/data/state/url-state.ts';
import { lessons } from '../../../../services/web/lessons/index.ts';
import { chapterUrls } from '../../../../services/web/text/chapters.ts';
import { answerQuestion } from '../../../../services/web/views/exercises/answer.ts';
import { renderManual } from '../../../../services/web/vite-plugins/manual/manual.ts';
import { readLessonNames } from '../../../../services/web/vite-plugins/manual/view-links.ts';
import { flagsOf } from '../../../../shared/teaching/exercises/fields.ts';
import { parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { chapters } from '../../../helpers/docs/chapters.ts';

const manual = renderManual();
const base = 'http://site/course/';
const references = [...manual.files]
  .filter(([path]) => path.endsWith('.html'))
  .flatMap(([path, html]) =>
    [...html.matchAll(/<(\w+) [^>]*?(?:href|src)="([^"]*)"/g)].map(([, tag, href]) => ({
      path,
      tag,
      url: new URL(href.replaceAll('&#38;', '&'), base + path),
    })),
  );

it('has no dead link, and loads nothing from another host', () => {
  const fromViews = [
    ...Object.values(chapterUrls),
    ...Object.values(manual.lessons),
    ...manual.exercises.map(({ href }) => href),
  ];
  const dead = [...references, ...fromViews.map((href) => ({ url: new URL(href, base) }))].filter(({ tag, url }) => {
    if (!url.href.startsWith(base)) return tag !== 'a' || url.protocol !== 'https:';
    const path = url.pathname.replace('/course/', '');
    if (['', 'favicon.svg'].includes(path)) return false;
    return !manual.files.get(path)?.includes(url.hash && `id="${url.hash.slice(1)}"`);
  });
  expect(references.length).toBeGreaterThan(500);
  expect(dead.map(({ path, url }) => `${path}: ${url}`)).toEqual([]);
});

it.each(chapters.slice(0, 4))('opens every exercise and lesson of %s', (chapter) => {
  const text = readFileSync(chapter, 'utf8');
  const states = references
    .filter(({ path }) => path === chapter.replace('.md', '.html'))
    .map(({ url }) => parseUrlState(url.hash));
  const replies = states.flatMap(({ exercise }) => (exercise ? answerQuestion(parseExerciseUrl(exercise)).is : []));
  expect(replies).toEqual(text.match(/npx lockstep exercise (?!.*--report)/g).map(() => 'answered'));
  const named = (text.match(/Lessons?: .*/g) ?? []).flatMap((line) => line.match(/\*.+?\*/g));
  const linked = lessons.filter(({ name }) => states.some(({ lesson }) => lesson === name));
  expect(linked.map(({ title }) => `*${title}*`)).toEqual(expect.arrayContaining(named));
});

it('knows every lesson, and a section for every exercise', () => {
  expect(readLessonNames('.')).toEqual(new Map(lessons.map(({ title, name }) => [title, name])));
  expect(new Set(manual.exercises.map(({ exercise }) => exercise))).toEqual(new Set(Object.keys(flagsOf)));
});
