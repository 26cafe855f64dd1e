/** A lecturer may have an earlier release than the students. Its `grade` must find the programs in their saved work. */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { openPackaged, starterProgram } from '../../services/web/views/editor/work/starter-files.ts';
import { zipWork } from '../../services/web/views/exercises/stored-work.ts';
import { root } from '../helpers/interface/records.ts';
import { extractRelease } from '../helpers/released-source.ts';
import { releases, releasesSince } from '../helpers/releases.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { browserOn, lecturersAssignment, writeInEditor } from '../helpers/unit/saved-work.ts';
import { storageOf } from '../helpers/unit/storage.ts';

const execute = promisify(execFile);
const solution = (path) =>
  readFileSync(join(root, 'test/programs', path), 'utf8').replace(/'[^']*\/lockstep\.mjs'/, "'./lockstep.mjs'");
const ring = { python: solution('should-pass/ring_active_list.py'), javascript: solution('solutions/ring.mjs') };
const vector = { python: solution('solutions/vector_clock.py'), javascript: solution('solutions/vector-clock.mjs') };

const env = { NODE_COMPILE_CACHE: join(root, 'node_modules/.cache/lockstep'), ...process.env };
const releasesBeforeTrust = releases
  .filter(({ version }) => Number(version.split('.')[1]) < 15)
  .map(({ commit }) => commit);
const builds = [...releasesSince('0.7.0'), { version: 'this build', commit: undefined }];

it.for(builds)('the grade of $version gives full marks in each language', { timeout: 600_000 }, async ({ commit }) => {
  const main = join(commit === undefined ? root : extractRelease(commit), 'services/lab/main.ts');
  const cwd = temporaryFolder();
  const lab = await lecturersAssignment('my-lab', 'Leader.py');
  for (const folder of ['class', 'my-lab']) mkdirSync(join(cwd, folder));
  for (const [name, text] of lab.files) writeFileSync(join(cwd, 'my-lab', name), text);

  const browser = browserOn(storageOf());
  const programs = [
    ['ring', openPackaged('ring'), ring],
    ['vector-clock', openPackaged('vector-clock'), vector],
    ['./my-lab', lab, ring],
  ].flatMap(([typed, opened, texts]) =>
    Object.entries(texts).map(([language, text]) => {
      writeInEditor(browser, opened, language, text);
      browser.drafts.addOtherText(`${opened.key}.${language}`, 'run(wrong)');
      return [typed, language === 'python' ? 'python3' : 'node', starterProgram(opened.assignment, language).main.name];
    }),
  );
  writeFileSync(join(cwd, 'class/Amal.zip'), await zipWork(browser));

  async function expectFullMarks([typed, ...command], ...given) {
    const trust = commit === undefined || !releasesBeforeTrust.includes(commit) ? ['--trust'] : [];
    const words = ['grade', typed, ...given, ...trust, '--seed', '1', '--seeds', '1', '--json', '--', ...command];
    const { submissions } = JSON.parse((await execute(process.execPath, [main, ...words], { cwd, env })).stdout);
    expect(
      submissions.map(({ score, maxScore }) => score / maxScore),
      words.join(' '),
    ).toEqual([1]);
  }
  for (const program of programs) await expectFullMarks(program, 'class');
  // Given one student's zip file, the releases ask whether it is a class.
  await expectFullMarks(programs[0], 'class/Amal.zip', ...(commit === undefined ? [] : ['--layout', 'single']));
});
