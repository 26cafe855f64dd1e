/** Every lesson finishes in a browser tab, and gives the answers of its sheet in docs/guide. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lessons } from '../../../services/web/lessons/index.ts';
import { obstacleOf } from '../../../services/web/lessons/lesson.ts';
import { parseUrlState } from '../../../services/web/state/url-state.ts';
import { inTab, live, play } from './lesson-play.ts';

const sheetOf = ({ name }) => readFileSync(`docs/guide/${name}.md`, 'utf8');
const defaultState = live().store.snapshots.last.state;

describe.each(lessons)('$title', (lesson) => {
  it('gives the answers of its sheet and of the key in a browser tab', async () => {
    const answers = await play(lesson, inTab(lesson));
    expect([...sheetOf(lesson).matchAll(/^Answer: \*\*(.+?)\*\*/gm)].map(([, answer]) => answer)).toEqual(answers);
    const row = readFileSync('docs/guide/key.md', 'utf8').match(new RegExp(`^\\|.*\\(${lesson.name}\\.md\\).*$`, 'm'))?.[0];
    expect(row).toContain(`| ${answers.join('; ')} |`);
    expect(row.endsWith('| yes |')).toBe(obstacleOf(lesson, defaultState) === undefined);
  });

  it('has a sheet with the same title and assignment, which folds its answers away', () => {
    const sheet = sheetOf(lesson);
    expect(sheet.split('\n')[0]).toBe(`# ${lesson.title}`);
    expect(sheet).toContain(`#lesson=${lesson.name}`);
    expect(sheet).toContain(`npx lockstep new ${lesson.assignment}\n`);
    expect(sheet.replace(/<details>.*?<\/details>/gs, '')).not.toContain('Answer');
  });
});

it('has no sheet without a lesson', () => {
  expect(readdirSync('docs/guide').sort()).toEqual(['README.md', 'key.md', ...lessons.map(({ name }) => `${name}.md`)].sort());
});

it.each(['jump', 'frozen', 'leader', 'pause', 'split', 'majority', 'crowd', 'permission', 'worst'])('opens the old URL #story=%s', (name) => {
  expect(lessons.map((lesson) => lesson.name)).toContain(parseUrlState(`#view=room&story=${name}`).lesson);
});

it('plays a lesson on a live cluster', async () => {
  expect(
    await play(
      lessons.find(({ name }) => name === 'leader'),
      live(),
    ),
  ).toEqual(['sols (id 4)']);
});
