/** A grade as Gradescope's `results.json`, which cannot leave a score empty. */
import { printable } from '../../../shared/core/text/printable.ts';
import { endSentence } from '../../../shared/teaching/assignments/failure.ts';
import { type Report, toGradescopeResults } from '../check/reports.ts';
import { scoreOf } from '../check/stages.ts';
import type { Grade } from './scores.ts';

/** Has the points of the task's own program, also if there is a doubt. `wanted` is the file in the command. */
export function toGradescope({ whyNoMark, isOwnScore, results }: Grade, report: Report, wanted = 'program'): object {
  const shown = { ...report, whyNoMark: isOwnScore ? undefined : 'the program for this task did not run' };
  const { output, tests, ...settings } = toGradescopeResults(shown);
  const request = `Please submit again, with only a working ${wanted} and the files that it imports.`;
  const withStatus = tests.map((test, i) => ({
    ...test,
    status: results[i]?.status === 'passed' ? 'passed' : 'failed',
  }));
  return {
    ...settings,
    score: isOwnScore ? scoreOf(results).score : 0,
    output:
      whyNoMark === undefined
        ? output
        : `${request}\n${endSentence(`The reason: ${printable(whyNoMark)}`)}\n\n${output}`,
    tests: isOwnScore ? withStatus : [],
  };
}
