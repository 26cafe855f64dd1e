import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { answerQuestion } from '../../../../services/web/coursework/answers/answer.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { decodeSharedRun } from '../../../../services/web/data/simulation/experiment/shared-run.ts';
import { withParsedFile } from '../../../../services/web/data/simulation/scenario-file.ts';
import { parseUrlState } from '../../../../services/web/data/state/url-state.ts';
import { lessons } from '../../../../services/web/lessons/index.ts';
import { chapterUrls } from '../../../../services/web/text/chapters.ts';
import { renderManual } from '../../../../services/web/vite-plugins/manual/manual.ts';
import { renderMarkdown } from '../../../../services/web/vite-plugins/manual/page.ts';
import { findRun } from '../../../../services/web/vite-plugins/manual/run-links.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { flagsOf } from '../../../../shared/teaching/exercises/fields.ts';
import { parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { lessonTitles } from '../../../../shared/teaching/lesson-titles.ts';
import { chapters } from '../../../helpers/docs/chapters.ts';
import { lockstep } from '../../../helpers/run-command.ts';

const manual = await renderManual();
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

it.each(['`<a id="a"></a>`', '<a id="a"></a>'])('shows %s as text', async (page) => {
  expect((await renderMarkdown('docs/lecturers.md', page)).body).not.toContain('<a');
});

it.each(chapters.slice(0, 4))('opens every exercise and lesson of %s', (chapter) => {
  const text = readFileSync(chapter, 'utf8');
  const states = references
    .filter(({ path }) => path === chapter.replace('.md', '.html'))
    .map(({ url }) => parseUrlState(url.hash));
  const replies = states.flatMap(({ exercise }) => (exercise ? answerQuestion(parseExerciseUrl(exercise)).is : []));
  expect(replies).toEqual((text.match(/npx lockstep exercise (?!.*--report)/g) ?? []).map(() => 'answered'));
  const named = (text.match(/Lessons?: .*/g) ?? []).flatMap((line) => line.match(/\*.+?\*/g));
  const linked = lessons.filter(({ name }) => states.some(({ lesson }) => lesson === name));
  expect(linked.map(({ title }) => `*${title}*`)).toEqual(expect.arrayContaining(named));
});

it('knows every lesson, and a section for every exercise', () => {
  expect(lessonTitles).toEqual(Object.fromEntries(lessons.map(({ title, name }) => [name, title])));
  expect(new Set(manual.exercises.map(({ exercise }) => exercise))).toEqual(new Set(Object.keys(flagsOf)));
});

it.each(chapters)('links every scenario and comparison of %s', (chapter) => {
  const links = references.filter(
    ({ path, url }) => path === chapter.replace('.md', '.html') && /#run=|\/transcripts\//.test(url.href),
  );
  expect(links.length).toBe(readFileSync(chapter, 'utf8').split(/lockstep\s+(?:run|compare)\s/).length - 1);
});

async function openLink(command) {
  const { run, compare } = parseUrlState((await findRun(`npx lockstep ${command}`, [])).fragment);
  const { shared } = await withParsedFile(await decodeSharedRun(run));
  return { ...prepareExperiment(shared, scenarios).scenario, compare };
}

it('passes the options of a command on', async () => {
  expect(await openLink('run asymmetry --seed 9')).toMatchObject({ name: 'asymmetry', seed: 9 });
  expect(await openLink('compare --mutex "maekawa,raymond" --seed 7 --for 40s')).toMatchObject({
    seed: 7,
    span: 40e6,
    mutex: { algorithm: 'maekawa' },
    compare: 'mutex.raymond',
  });
  const command = 'run lab-sheet-average --stamps --seed 3';
  const { text } = await findRun(`npx lockstep ${command}`, []);
  expect(text).toMatch(/ H1500\./);
  expect((await lockstep(...command.split(' '))).out).toContain(text);
});

it.each([
  'run no-such-scenario',
  'run other.yaml',
  'run asymmetry --on docker',
  'run asymmetry --seed many',
  'compare --election "bully,ring,timed"',
  'compare --election "bully,raymond"',
  'compare --election "bully,ring" --nodes 9',
])('fails the build for a chapter with %s', async (command) => {
  const chapter = `~~~yaml\nlockstep: 4\nname: one\nspan: 1s\n~~~\n\nTry \`npx lockstep ${command}\`.`;
  await expect(renderMarkdown('docs/2-clocks.md', chapter)).rejects.toThrow(command);
});
