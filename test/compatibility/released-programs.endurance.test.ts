/** A student's old program passes with the library in its folder, and with today's. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { libraryOf } from '../../services/starter/kit.ts';
import { root, run } from '../helpers/interface/cli.ts';
import { copySolution, hasPython, releasedSolutions } from '../programs/released.ts';

describe.for(releasedSolutions)('the solution of $version in $language', (solution) => {
  const { language, assignment, command } = solution;
  const test = it.runIf(hasPython || language !== 'python');

  async function expectToPass(folder: string): Promise<void> {
    const { code, out } = await run(`check ${assignment} --seeds 1 --json -- ${command}`, {}, folder);
    const statuses = JSON.parse(out).stages.map(({ status }) => status);
    expect([code, new Set(statuses)]).toEqual([0, new Set(['passed'])]);
  }

  test('passes with its own library', () => expectToPass(copySolution(solution)));

  test('passes with the current library', () => {
    const folder = copySolution(solution);
    for (const { source, name } of libraryOf(language))
      cpSync(join(root, 'services/starter', source), join(folder, name));
    return expectToPass(folder);
  });
});
