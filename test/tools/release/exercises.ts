/** The questions of the exercises, as command lines and as URLs, with their answers. */
import { formatUrlState, parseUrlState } from '../../../services/web/data/state/url-state.ts';
import { answerQuestion } from '../../../services/web/views/exercises/answer.ts';
import { examples, sheetTasks } from '../../../shared/teaching/exercises/examples.ts';
import { type ExerciseUrl, formatExerciseUrl, parseExerciseUrl } from '../../../shared/teaching/exercises/url.ts';
import { askedCommands } from '../../helpers/asked-commands.ts';
import { lockstep } from '../../helpers/run-command.ts';
import type { RecordFolder } from './folder.ts';

/** The command that asks a question, and its result. A question with a mistake has the result `null`. */
export async function askCommand({ exercise, input }: ExerciseUrl): Promise<{ command: string[]; result: unknown }> {
  const flags = Object.entries(input).flatMap(([flag, value]) => (value === '' ? [] : `--${flag}=${value}`));
  const command = ['exercise', exercise, ...flags];
  return { command, result: JSON.parse((await lockstep(...command, '--json')).out).result ?? null };
}

export async function recordExercises(folder: RecordFolder): Promise<void> {
  const results: string[] = [];
  const lines = folder.lines('exercise/commands.txt').filter((line) => !askedCommands.includes(line));
  folder.write('exercise/commands.txt', `${lines.join('\n')}\n`);
  for (const line of lines) {
    const { code, out } = await lockstep(...line.split(' '), '--json');
    if (code !== 0) throw new Error(`lockstep ${line} printed ${out}`);
    results.push(out);
  }
  folder.write('exercise/results.jsonl', results.join(''));
  const clocks = 'MASTER=3:00,KMC=3:15,MIT=3:25,TAPMI=2:50,SOLS=2:55';
  await folder.run(`exercise berkeley --clocks ${clocks} --report exercise/berkeley.html > exercise/berkeley.txt`);
  await recordUrls(folder);
}

const questionOf = (url: string): ExerciseUrl => parseExerciseUrl(parseUrlState(url).exercise) as ExerciseUrl;
const urlOf = (question: ExerciseUrl): string =>
  formatUrlState({ view: 'exercises', exercise: formatExerciseUrl(question) });

/** The web UI's own functions write the URLs of its examples, and of the questions of the release before. */
async function recordUrls(folder: RecordFolder): Promise<void> {
  const questions = [...examples, ...folder.previousUrls('exercise/urls.jsonl').map(questionOf)];
  const rows: object[] = [];
  for (const url of new Set(questions.map(urlOf))) {
    const question = questionOf(url);
    const sheetTask = sheetTasks.find(({ task }) => task === question.task);
    const asked = Object.keys(question.input).length === 0 ? (sheetTask ?? question) : question;
    rows.push({ url, summary: answerQuestion(question).summary, ...(await askCommand(asked)) });
  }
  folder.writeJsonLines('exercise/urls.jsonl', rows);
}
