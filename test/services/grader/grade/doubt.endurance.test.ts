/** `grade` enters only the marks that are certain, and a second run keeps the last one's. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { importCanvasGrades } from '../../../programs/importers.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { hasPython } from '../../../programs/released.ts';
import { python } from '../../../programs/solutions.ts';
import { createWorkspace } from '../../../programs/workspace.ts';

const lab = `lockstep-assignment: 1
name: lab
workload: election
stages: [{ name: two, points: 3, seeds: 1, scenario: { nodes: 2 }, check: [election.agreement] }]
`;
const right = 'from lockstep import Node, run\nclass P(Node):\n    def on_init(self): self.follow(2)\nrun(P)\n';
const wrong = right.replace('2', 'self.id');
const guardsRing = `import { Node, run } from './lockstep.mjs';
class P extends Node {
  onInit() {
    this.choose();
  }
  onSuspect(peer) {
    this.ring = this.ring.filter((id) => id !== peer);
    this.choose();
  }
  choose() {
    if (!this.ring || this.ring.length === 0) return;
    this.follow(Math.max(...this.ring));
  }
}
run(P);
`;
const moodle = (...marks) =>
  `Identifier,Full name,Grade,Maximum grade\n${marks.map((mark, i) => `Participant ${i + 1},${['Ana', 'Bea'][i]},${mark},10\n`).join('')}`;
const canvas = (...marks) =>
  `Student,ID,Section,Lab (7)\nPoints Possible,,,10\n${marks.map((mark, i) => `Student ${i},${311 + i},A,${mark}\n`).join('')}`;
const ana = 'Ana_1_assignsubmission_file';

/** Saved work of version 2, with `ring.py` for Lockstep's own assignment, and a text for `lab`. */
const savedWork = (folder, named, own) => ({
  [`${folder}/ring.py`]: named,
  [`${folder}/.lockstep-work.json`]: JSON.stringify({
    format: 'lockstep-work',
    programs: [{ key: 'ring.python' }, { key: 'folder.lab.0123456789abcdef.python', text: own, otherTexts: ['old'] }],
  }),
});

function createClass(gradebook: string, files) {
  const { folder, lockstep, read } = createWorkspace({ 'lab/assignment.yaml': lab, 'grades.csv': gradebook });
  writeFiles(join(folder, 'class'), files);
  async function grade(flags = [], command = [python, '-S', 'ring.py']) {
    const result = await lockstep(
      'grade',
      '--trust',
      './lab',
      'class',
      '--jobs',
      '1',
      '--gradebook',
      'grades.csv',
      ...flags,
      ...(command.length === 0 ? [] : ['--', ...command]),
    );
    const reports = Object.values(unzipSync(readFileSync(join(folder, 'grades-feedback.zip'))));
    return { ...result, filled: read('grades-filled.csv'), reports: reports.map((bytes) => strFromU8(bytes)) };
  }
  return { folder, read, grade };
}

describe.runIf(hasPython)('a class', () => {
  test('with numbered files in Canvas gets no lower mark from a guess', async () => {
    const { grade } = createClass(canvas('', '', ''), {
      'gil_311_901_ring.py': right,
      'gil_311_902_ring-2.py': 'print("the second part")',
      'ng_312_903_ring.py': wrong,
      'ng_312_950_ring-1.py': right,
      'roy_313_904_lab6-1.py': right,
      'roy_313_905_lab6-2.py': wrong,
    });
    const { code, err, filled, reports } = await grade(['--layout', 'canvas']);
    expect([code, importCanvasGrades(filled), reports.length]).toEqual([1, { 7: { 311: '10', 312: '10' } }, 3]);
    expect(err).toMatch(/roy_313 gets no mark.*lab6-1\.py, lab6-2\.py/);
  });

  test('gets no lower mark from the program of another task of the lab sheet', async () => {
    const { grade } = createClass(moodle('', ''), {
      [`${ana}/bully.py`]: wrong,
      'Bea_2_assignsubmission_file/bully.py': right,
    });
    const { code, out, err, filled } = await grade(['--csv', 'scores.csv']);
    expect([code, filled]).toEqual([1, moodle('', 10)]);
    expect(out + err).toMatch(/\?\/3 {2}Ana/);
    expect(out + err).toMatch(/3\/3 {2}Bea/);
    expect(err).toMatch(/Ana.* gets no mark.*bully\.py may be for another task.*ring\.py/);
  });

  test('in two languages is graded in one run, and a program may guard the ring that it gets', async () => {
    const { grade } = createClass(moodle('', ''), {
      [`${ana}/ring.py`]: right,
      'Bea_2_assignsubmission_file/ring.mjs': guardsRing,
    });
    const [full, none] = [
      expect.stringContaining('3 of 3 points'),
      expect.stringMatching(/^lab: no mark(?!.*points)/s),
    ];
    expect(await grade()).toMatchObject({ code: 1, filled: moodle(10, ''), reports: [full, none] });
    expect(await grade([], [])).toMatchObject({ code: 0, filled: moodle(10, 10), reports: [full, full] });
  });

  test('gets no mark from a check that reaches its time limit, nor the 0 of the last run', async () => {
    const { folder, grade, read } = createClass(moodle(''), { [`${ana}/ring.py`]: `while True: pass\n${right}` });
    writeFiles(folder, {
      'grades-filled.csv': moodle(0),
      [`feedback/${ana}.txt`]: 'lab: 0 of 1 stage passed, 0 of 3 points.',
    });
    expect(await grade(['--time-limit', '50ms', '--reports', 'feedback'])).toMatchObject({
      code: 1,
      err: expect.stringMatching(/no mark.*time limit/),
      filled: moodle(''),
      reports: [expect.stringMatching(/^lab: no mark/)],
    });
    expect(read(`feedback/${ana}.txt`)).toMatch(/^lab: no mark/);
  });

  test('gets the better mark of two programs, and none if the better one may not have run', async () => {
    const { grade } = createClass(moodle('', ''), {
      ...savedWork(ana, right, wrong),
      ...savedWork('Bea_2_assignsubmission_file', `import not_installed\n${right}`, wrong),
    });
    const { out, err, filled } = await grade();
    expect(filled).toBe(moodle(10, ''));
    expect(out).toMatch(/Ana.*lab\.py has 0\/3, ring\.py has 3\/3.*not used: .*other-text/);
    expect(err).toMatch(/Bea.* gets no mark.*ring\.py may be the better program/);
  });

  test('gets a 0 for a crash, but no mark if the crash is for a missing module', async () => {
    const failsLater = (line) =>
      right
        .replace('run(P)', `    def on_timer(self, name): ${line}\nrun(P)`)
        .replace('self.follow(2)', 'self.set_timer("t", 1)');
    const { grade } = createClass(moodle('', ''), {
      [`${ana}/ring.py`]: failsLater('import not_installed'),
      'Bea_2_assignsubmission_file/ring.py': failsLater('{}[self.id]'),
    });
    const { out, filled, reports } = await grade();
    expect([filled, out]).toEqual([moodle('', 0), expect.stringMatching(/KeyError: \d/)]);
    expect(reports[1]).toContain('KeyError in ring.py, line 4: def on_timer(self, name): {}[self.id]');
  });

  test('gets its mark beside a broken copy, but not beside a version that misses a module', async () => {
    const { grade } = createClass(moodle('', ''), {
      [`${ana}/ring.py`]: wrong,
      [`${ana}/ring_old.py`]: `unknown_name\n${right}`,
      'Bea_2_assignsubmission_file/ring.py': wrong,
      'Bea_2_assignsubmission_file/ring_new.mjs': `import 'not-installed';\n${guardsRing}`,
    });
    expect(await grade()).toMatchObject({ filled: moodle(0, ''), err: expect.stringMatching(/Bea.*ring_new\.mjs/) });
  });

  test.each([
    ['an array', (file) => [python, '-S', file]],
    ['a line for the shell', (file) => [`"${python}" -S ${file}`]],
  ])('gets no lower mark if the better program imports the draft, and the command is %s', async (_, commandOf) => {
    const { grade } = createClass(moodle(''), {
      [`${ana}/ring.py`]: wrong.replace('run(P)', 'if __name__ == "__main__": run(P)'),
      [`${ana}/ring final.py`]: `from ring import P as Draft\n${right.replace('(Node)', '(Draft)')}`,
    });
    const { filled, err } = await grade([], commandOf('ring.py'));
    expect([filled, err]).toEqual([moodle(''), expect.stringContaining('ring final.py has 3/3')]);
  });

  test('with semicolons is uploaded with that separator', async () => {
    const { grade } = createClass(moodle('').replaceAll(',', ';'), { [`${ana}/ring.py`]: right });
    expect((await grade()).err).toMatch(/Upload to Moodle.*"Semicolon"/);
  });

  test('keeps a penalty if the lecturer follows the advice for late work', async () => {
    const { folder, grade } = createClass(canvas(6, 0), {
      'gil_311_901_ring.py': right,
      'ng_LATE_312_950_ring.py': right,
    });
    expect((await grade()).err).toMatch(/clear its cell.*--replace.*by hand/);
    writeFiles(folder, { 'grades.csv': canvas(6, '') });
    expect(importCanvasGrades((await grade()).filled, { 7: { 311: '6', 312: '0' } })).toEqual({
      7: { 311: '6', 312: '10' },
    });
  });

  test("is told of a second version of a program, and of the last run's other mark", async () => {
    const { folder, grade, read } = createClass(moodle(''), {
      [`${ana}/ring.py`]: wrong,
      [`${ana}/ring_v2.py`]: right,
    });
    writeFiles(folder, { 'grades-filled.csv': moodle(7) });
    const { out, err, filled } = await grade();
    expect(out).toContain('not used: ring_v2.py');
    expect(err).toContain('grades-filled-old.csv');
    expect([filled, read('grades-filled-old.csv')]).toEqual([moodle(''), moodle(7)]);
  });
});
