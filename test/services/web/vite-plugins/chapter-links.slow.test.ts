/** Each link of a chapter shows what its command prints. `chapter-links.long.browser.test.ts` follows a link of each kind. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { answerQuestion } from '../../../../services/web/coursework/answers/answer.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { decodeSharedRun } from '../../../../services/web/data/simulation/experiment/shared-run.ts';
import { withParsedFile } from '../../../../services/web/data/simulation/scenario-file.ts';
import { parseUrlState } from '../../../../services/web/data/state/url-state.ts';
import { renderManual } from '../../../../services/web/vite-plugins/manual/manual.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { argumentsOf, chapters } from '../../../helpers/docs/chapters.ts';
import { lockstep } from '../../../helpers/run-command.ts';

const { files } = await renderManual();
const textOf = (html) =>
  html.replaceAll(/<[^>]*>/g, '').replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(code));

/** Pairs the commands of the chapters with their links, which come in the same order. */
const pair = (commandPattern: RegExp, linkPattern: RegExp) =>
  chapters.flatMap((chapter) => {
    const path = chapter.replace('.md', '.html');
    const commands = readFileSync(chapter, 'utf8').match(commandPattern) ?? [];
    const urls = files
      .get(path)
      .match(/(?<=<a [^>]*href=")[^"]*/g)
      .map((href) => new URL(textOf(href), `http://site/${path}`))
      .filter(({ href }) => linkPattern.test(href));
    expect(urls, chapter).toHaveLength(commands.length);
    return commands.map((command, i) => ({ command, words: argumentsOf(command), url: urls[i] }));
  });

it.each(pair(/npx lockstep exercise (?!.*--report)[^`\n]*/g, /[#&]exercise=/))('$command', async ({ words, url }) => {
  const { worked } = answerQuestion(parseExerciseUrl(parseUrlState(url.hash).exercise));
  const { working } = JSON.parse((await lockstep(...words, '--json')).out);
  for (const line of working) expect(textOf(worked.sections.join())).toContain(line.trim());
});

describe.each(pair(/npx\s+lockstep\s+run\s[^`\n]*/g, /#run=(?!.*&compare=)|\/transcripts\//))(
  '$command',
  ({ words, url }) => {
    if (url.hash === '')
      it('links to its transcript', async () => {
        const [html] = /<pre.*<\/pre>/s.exec(files.get(url.pathname.slice(1)));
        expect((await lockstep(...words)).out).toContain(textOf(html));
      });
    else
      it('links to its scenario', async () => {
        const { shared } = await withParsedFile(await decodeSharedRun(parseUrlState(url.hash).run));
        expect(prepareExperiment(shared, scenarios).scenario.name).toBe(words[1].replace('.yaml', ''));
      });
  },
);
