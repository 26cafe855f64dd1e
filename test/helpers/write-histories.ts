/**
 * Run in the source folder of any release, this writes `histories/NAME.jsonl` for each of its scenarios. Last, it writes
 * `histories/verdicts.json`, which has the verdicts of each run.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const { runLab } = await import(pathToFileURL('services/lab/program.ts').href);

async function run(...words: readonly string[]) {
  const printed: string[] = [];
  console.log = (text: string) => printed.push(text);
  const code = (await runLab([...words, '--json'], { out: console.log, err: console.error }, {})) ?? process.exitCode;
  if (code) throw new Error(`lockstep ${words.join(' ')} exited with ${code}`);
  return JSON.parse(printed.join(''));
}

mkdirSync('histories', { recursive: true });
const verdicts: Record<string, unknown> = {};
for (const { name } of (await run('scenarios')).scenarios)
  verdicts[name] = (await run('run', name, '--history', `histories/${name}.jsonl`)).verdicts;
writeFileSync('histories/verdicts.json', JSON.stringify(verdicts));
