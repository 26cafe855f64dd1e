/**
 * The chapters' exercises and scenarios give the outputs and diagrams that the chapters show.
 * `npm run generate` generates them again. test/docs/chapters.endurance.test.ts runs the commands that
 * take longer.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { argumentsOf, chapters, followChapter } from '../helpers/docs/chapters.ts';
import { lockstep, temporaryFolder } from '../helpers/run-command.ts';

const read = (path) => readFileSync(path, 'utf8');

it.each(chapters)('%s has current outputs and diagrams', async (path) => {
  const folder = temporaryFolder();
  const hasOutput = (command) => read(path).includes(`${command}\n\`\`\`\n\n<!-- output`);
  await followChapter(path, {
    folder: () => folder,
    run: async (command) =>
      /^npx lockstep (exercise|run) /.test(command) && hasOutput(command)
        ? lockstep(...argumentsOf(command).map((word) => (word.endsWith('.yaml') ? join(folder, word) : word)))
        : undefined,
  });
});

it.each(chapters)('%s runs only scenarios whose summary is whole, and fits in 80 columns', async (path) => {
  const folder = temporaryFolder();
  for (const [, text, name] of read(path).matchAll(/^```yaml\n(.*?^name: (\S+).*?)^```$/gms))
    writeFileSync(join(folder, `${name}.yaml`), text);
  for (const [, name] of read(path).matchAll(/npx lockstep run ([\w.-]+)/g)) {
    const { out } = await lockstep('run', name.endsWith('.yaml') ? join(folder, name) : name);
    const lines = out.trimEnd().split('\n');
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
    expect(out).not.toContain('left out');
  }
});

it('has a picture in each chapter, and ends each with a link to the next', () => {
  expect(chapters.filter((path) => !read(path).includes('](pictures/'))).toEqual([]);
  const links = chapters.map((path) => /\nNext: \[.*\]\((.*)\)\n$/.exec(read(path))?.[1]);
  expect(links).toEqual([...chapters.slice(1).map((path) => basename(path)), undefined]);
});

it('gives the results that the table of the lab sheet states', async () => {
  const table = read('docs/reference/exercise-and-check.md').split('### The lab sheet')[1];
  const rows = [...table.matchAll(/^\|.*`(npx lockstep .*)` \| (.*) \|$/gm)];
  expect(rows).toHaveLength(9);
  for (const [, command, stated] of rows) {
    const { result } = JSON.parse((await lockstep(...argumentsOf(command), '--json')).out);
    // Only the text has the number of messages that were sent.
    const sent = result.winner && /= (\d+) are sent/.exec((await lockstep(...argumentsOf(command))).out)[1];
    const figures = [result.endsAt, result.winner, result.order, sent, result.total].flat().filter(Boolean).map(String);
    expect(stated.match(/\d[\d:]*/g) ?? [], command).toEqual(figures);
  }
});
