/** Correct Berkeley programs that print their old time. `follow` changes one as its remark says. */
import { readFileSync } from 'node:fs';

const toProgram = (language: string, file: string, text: string) => ({
  language,
  file,
  text,
  follow: (code: string): string =>
    text
      .replace(/\w+\.adjust\((.*?)\);?/, code.replace('...', '$$1'))
      .replace(/(?<=is:", )\w+\.clock/, /\w+(?= =)/.exec(code)[0]),
});

const javascript = readFileSync('test/programs/solutions/berkeley.mjs', 'utf8')
  .replace(/'[^']*\/lockstep/, "'./lockstep")
  .replace('this.adjust(by);', '{ $& console.log("Synchronized time at the client is:", this.clock); }');

export const oldClockPrograms = [
  toProgram('Python', 'berkeley.py', readFileSync('test/programs/hints/berkeley_prints_old_clock.py', 'utf8')),
  toProgram('JavaScript', 'berkeley.mjs', javascript),
];

/** In seconds. */
export function spreadOfPrintedTimes(report: string): number {
  const times = [...report.matchAll(/client is: (\d+\.\d+)/g)].map(([, time]) => Number(time));
  if (times.length < 4) throw new Error(`the report has only ${times.length} printed times`);
  return Math.max(...times) - Math.min(...times);
}
