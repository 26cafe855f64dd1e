/** `new`, `check` and `grade` with the folder of an assignment, as a lecturer uses them. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { assignmentNames } from '../../../../shared/teaching/assignments/types.ts';
import { howToRepeat, shareOfDay } from '../../../../tools/suites/long/date.ts';
import { waitForExit } from '../../../helpers/integration/lab/command-line.ts';
import { createWorkspace, prototypeSource, suggestedCommand } from '../../../programs/workspace.ts';

const timeout = 600_000;
/** `test/services/grader/check/assignment.test.ts` compares every assignment with its folder, so a day plays only one. */
const names = process.env.SEEDS === undefined ? shareOfDay(assignmentNames) : assignmentNames;

/** Programs that pass some or all stages. The other assignments get their skeleton, which fails every stage. */
const partlyRight = { berkeley: 'cristian.py', ring: 'bully.py', mutex: 'ricart_agrawala.py' };

test.each(names)('%s and its printed folder give the same reports', { timeout }, async (name) => {
  const program = `${name.replaceAll('-', '_')}.py`;
  const source = partlyRight[name];
  const { folder, lockstep, read } = createWorkspace(
    source ? { [`class/amal/${program}`]: prototypeSource(source) } : {},
  );
  await lockstep('new', name, 'class/amal');
  await lockstep('new', name, 'printed', '--copy-for', 'lecturer');

  /** A saved failure names its own path, so both sets of reports are written to the same folder. */
  async function reportsOf(assignment) {
    const out = 'reports';
    rmSync(join(folder, out), { recursive: true, force: true });
    const options = ['--seed', '7', '--seeds', '1', '--reveal', '--timeout', '60s', '--', 'python3'];
    const files = ['--junit', `${out}/junit.xml`, '--gradescope', `${out}/results.json`, '--failures', out];
    await lockstep('check', assignment, ...files, ...options, `class/amal/${program}`);
    await lockstep(
      'grade',
      '--trust',
      assignment,
      'class',
      '--csv',
      `${out}/scores.csv`,
      '--reports',
      out,
      ...options,
      program,
    );
    const paths = readdirSync(join(folder, out), { recursive: true }).filter((path) => path.includes('.'));
    // A replay command names the assignment as it was typed.
    const readReport = (path) => read(`${out}/${path}`).replaceAll(`check ${assignment} `, 'check ASSIGNMENT ');
    return Object.fromEntries(paths.map((path) => [path, readReport(path)]));
  }

  const builtIn = await reportsOf(name);
  expect(Object.keys(builtIn)).toEqual(expect.arrayContaining(['junit.xml', 'results.json', 'scores.csv', 'amal.txt']));
  expect(builtIn['amal.txt']).not.toContain('not run');
  expect(await reportsOf('printed'), howToRepeat).toEqual(builtIn);
});

test('the assignment on the page for lecturers grades four submissions', { timeout }, async () => {
  const page = readFileSync('docs/lecturers.md', 'utf8');
  const [yaml, solution] = ['yaml', 'python'].map(
    (language) => new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 's').exec(page)[1],
  );
  const silent = solution
    .replace('{self.id}', 'set(self.nodes)')
    .replace('self.send(peer, "hello")', 'self.on_message(peer, None)')
    .replace('self.broadcast("hello")', 'pass');
  const { lockstep, startLine, read } = createWorkspace({
    'lowest/assignment.yaml': yaml,
    'class/amal/lowest.py': solution,
    'class/bea/lowest.py': solution.replace('self.send(peer, "hello")', 'pass'),
    'class/dan/lowest.py': silent,
    'class/carl/lowest.py': solution.replaceAll('min(', 'max('),
  });
  const options = ['--timeout', '60s', '--', 'python3'];
  expect(await lockstep('check', './lowest')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/is valid\..*lowest\.mjs: 0 of 10 points\n.*sends nothing.*: 0 of 10 points/s),
  });
  await lockstep(
    'grade',
    '--trust',
    './lowest',
    'class',
    '--csv',
    'scores.csv',
    '--reports',
    'feedback',
    '--reveal',
    ...options,
    'lowest.py',
  );
  expect(
    read('scores.csv')
      .split('\n')
      .map((row) => row.split(',').slice(0, 7).join()),
  ).toEqual([
    'submission,score,max_score,start,leader-dies,few-messages,split',
    'amal,10,10,2,3,1.5,3.5',
    'bea,6.5,10,2,3,1.5,0',
    'carl,0,10,0,0,0,0',
    'dan,0,10,0,0,0,0',
    '',
  ]);
  expect(read('feedback/bea.txt')).toContain('== hidden-1: failed, 0 of 3.5 points');
  expect(read('feedback/bea.txt')).not.toMatch(/split|cut off|partition/);

  await lockstep('new', './lowest', 'class/bea');
  const { out } = await lockstep('check', './lowest', '--stage', 'split', ...options, 'class/bea/lowest.py');
  expect(out).toMatch(/election\.agreement: [\s\S]*The smallest failing run that was found, with 2 nodes/);
  expect(read('failures/lowest-split/diagram.svg')).toContain('<svg');
  expect((await waitForExit(startLine(suggestedCommand(out, 'Replay it')))).out).toContain('FAIL  split');
});
