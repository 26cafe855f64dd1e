import { spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { oldClockPrograms, spreadOfPrintedTimes } from '../../../programs/old-clock.ts';
import { hasPython } from '../../../programs/released.ts';
import { python } from '../../../programs/solutions.ts';

it.runIf(hasPython).each(oldClockPrograms)('the remark leads a $language program to times that agree', (program) => {
  const { language, file, text, follow } = program;
  const cwd = temporaryFolder();
  cpSync(`services/starter/${language.toLowerCase()}`, cwd, { recursive: true });
  function exercise(source: string): string {
    writeFileSync(join(cwd, file), source);
    const words = ['exercise', 'berkeley', '--', language === 'Python' ? python : process.execPath, file];
    const { status, stdout } = spawnSync(process.execPath, [resolve('services/lab/lockstep.cjs'), ...words], {
      cwd,
      encoding: 'utf8',
    });
    expect(status).toBe(0);
    return stdout;
  }
  const before = exercise(text);
  expect(spreadOfPrintedTimes(before)).toBeGreaterThan(60);
  const after = exercise(follow(/^Advice: .*\n +(.*)/m.exec(before)[1]));
  expect(spreadOfPrintedTimes(after)).toBeLessThan(0.05);
  expect(after).not.toContain('Advice');
});
