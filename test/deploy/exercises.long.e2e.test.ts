/** The exercises in containers: on real nodes, and for a student who has only Docker and a browser. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { openPage, startChromium } from '../helpers/browser/chromium.ts';
import { doChapterFive } from '../helpers/browser/exercises.ts';
import { start } from '../helpers/e2e/cluster.ts';
import { lockstep } from '../helpers/run-command.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

it('elects the highest process of a ring in any order', async () => {
  const { code, out, err } = await lockstep(
    ...'exercise ring --order 3,5,0,1,4 --down 5 --initiator 0 --on docker'.split(' '),
  );
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('Election message is  [0, 1, 4, 3]\nProcess 4 is the new coordinator\n');
});

it('lets a student without a token hand in chapter 5', { timeout: 900_000 }, async () => {
  const { here, end } = await start({}, 'console');
  onTestFinished(end);
  for (const [command, view] of [
    ['new bully', 'Code'],
    ['check bully -- python3 bully.py', 'Code'],
    ['exercise bully --report bully.html', 'Exercises'],
    ['exercise bully --report bully.html -- python3 bully.py', 'Code'],
  ])
    await expect(here.compose('run', '--rm', '-T', 'lockstep', ...command.split(' '))).rejects.toThrow(view);
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const { page, errors } = await openPage(browser, {});
  page.context().setDefaultTimeout(120_000);
  await doChapterFive(page, `${here.console}/`);
  expect(errors).toEqual([]);
});
