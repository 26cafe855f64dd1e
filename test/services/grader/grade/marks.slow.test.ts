/** For random classes and gradebooks, each score reaches its own empty cell, and nothing else changes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readGradebook } from '../../../../services/grader/gradebook/gradebook.ts';
import { openSubmissions } from '../../../../services/grader/submissions/submissions.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { importCanvasGrades, importMoodleFeedback, importMoodleGrades, readCsv } from '../../../programs/importers.ts';
import { zip } from '../../../programs/zip.ts';

const names = [
  'Ana Gil',
  'Gil Ana',
  'Ana Gil Ruiz',
  "Zoë O'Ng",
  '李 明',
  '李明',
  'محمد علي',
  'Иван Ли',
  'अनु राव',
  'A B',
];
const groups = ['Group 1-11', 'Group 11-1', 'Group 111', 'Group 1.11', '1', '11', '组 一', '组一', '🐍', '🦀'];
const titles = {
  English: ['Identifier', 'Full name', 'Status', 'Group', 'Grade', 'Maximum grade', 'Participant '],
  German: ['ID', 'Name', 'Status', 'Gruppe', 'Bewertung', 'Bestwertung', 'Teilnehmer/in'],
  Chinese: ['识别码', '全名', '状态', '小组', '成绩', '最高成绩', '参与者'],
};

const student = fc.record({
  name: fc.constantFrom(...names),
  group: fc.nat(groups.length - 1),
  old: fc.constantFrom('', '', '', '', '0', '7', '10', 'absent', 'EX'),
  extra: fc.constantFrom('', '3', 'said "no",\nthen; left', ...names, ...groups),
  /** A mark that the lecturer gives on the platform after the export. */
  byHand: fc.constantFrom(undefined, undefined, '3.5'),
  /** The points of each attempt. A program with `null` cannot start. */
  attempts: fc.array(fc.option(fc.nat(10)), { maxLength: 3 }),
});

const course = fc.record({
  kind: fc.constantFrom('students', 'groups', 'Canvas', 'Canvas groups'),
  students: fc.array(student, { minLength: 1, maxLength: 8 }),
  language: fc.constantFrom(...Object.values(titles)),
  replace: fc.boolean(),
  exportsAgain: fc.boolean(),
  hasViva: fc.boolean(),
  separator: fc.constantFrom(',', ';', '\t'),
  top: fc.constantFrom('', '\uFEFF', 'Lab 6\n\n'),
});

/** `scores` has the right score of each row. The ids of groups are also those of students. */
function exportMoodle({ kind, students, language, hasViva }) {
  const [identifier, fullName, status, group, grade, maximum, participant] = language;
  const isGroups = kind === 'groups';
  const files = {};
  const scores = students.map((each, i) => {
    const score = (isGroups ? students.find((other) => other.group === each.group) : each).attempts.at(-1);
    const author = isGroups ? `${groups[each.group]}_${each.group + 1}` : `${each.name.replace("'", '')}_${i + 1}`;
    if (score !== undefined) files[`${author}_assignsubmission_file/ring.py`] = `${score}`;
    return score;
  });
  const rows = [
    [identifier, fullName, status, isGroups ? group : 'Email', grade, maximum, 'Notes', 'Viva', 'Viva out of'],
    ...students.map((each, i) => [
      participant + (i + 1),
      each.name,
      '-',
      isGroups ? groups[each.group] : '',
      each.old,
      '10',
      each.extra,
      '',
      '5',
    ]),
  ].map((row) => (hasViva ? row : row.slice(0, -2)));
  return { files, rows, scores: [undefined, ...scores], title: grade, select: (row) => row };
}

function exportCanvas({ students }) {
  const files = students.flatMap(({ name, attempts }, i) =>
    attempts.map((score, k) => [
      `${name.toLowerCase().replaceAll(/[ ']/g, '')}_${k === 2 ? 'LATE_' : ''}${310 + i}_${900 + 100 * k + i}_ring${k ? `-${k}` : ''}.py`,
      `${score}`,
    ]),
  );
  const rows = [
    ['Student', 'ID', 'Section', 'Lab 61 (70)', 'Lab 6 (71)', 'Notes'],
    ['  Points Possible', '', '', '5', '10', ''],
    ...students.map(({ name, old, extra }, i) => [name, `${310 + i}`, extra, '', old, extra]),
  ];
  const scores = [undefined, undefined, ...students.map(({ attempts }) => attempts.at(-1))];
  return {
    files: Object.fromEntries(files),
    rows,
    scores,
    title: 'Lab 6',
    select: (row) => [...row.slice(0, 3), row[4]],
  };
}

/** In a group of Canvas, one member submits, and all have the same mark. */
function shareInGroups(students) {
  return students.map((each) => {
    const first = students.find(({ group }) => group === each.group);
    return first === each ? each : { ...each, old: first.old, byHand: first.byHand, attempts: [] };
  });
}

async function openCourse(drawn, path: string) {
  const isCanvas = drawn.kind.startsWith('Canvas');
  const exported = isCanvas ? exportCanvas(drawn) : exportMoodle(drawn);
  fc.pre(Object.keys(exported.files).length > 0);
  writeFileSync(path, zip(exported.files));
  const { submissions } = await openSubmissions(path, {
    wanted: 'ring.py',
    layout: isCanvas ? 'canvas' : undefined,
  });
  const marks = await Array.fromAsync(submissions, async (submission) => {
    const program = submission.list().find(({ name }) => name === 'ring.py');
    const score = JSON.parse(await readText(program.read()));
    return score === null ? withoutMark({ submission }) : { submission, share: score / 10, report: submission.name };
  });

  function read(rows, replace = false) {
    const lines = rows.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(drawn.separator));
    const open = async (column?: string) =>
      readGradebook(Buffer.from(drawn.top + lines.join('\r\n')), 'grades.csv', { column, replace }, submissions);
    return open().catch((error) => {
      expect(error.message).toContain('--column');
      return open(exported.title);
    });
  }
  return { ...exported, isCanvas, marks, read };
}

const withoutMark = ({ submission }) => ({ submission, whyNoMark: 'it cannot start', report: submission.name });

test('a score goes into its own empty cell, all other cells stay, and a second grading changes nothing', async () => {
  const path = join(temporaryFolder(), 'export.zip');
  const property = fc.property(course, async (drawn) => {
    const { rows, scores, select, isCanvas, marks, read } = await openCourse(drawn, path);
    const first = await (await read(rows)).fill(marks);
    const expected = rows.map((row, i) => row.with(4, row[4] || `${scores[i] ?? ''}`));
    const entered = expected.filter((row, i) => row[4] !== rows[i][4]);
    expect(readCsv(first.csv, drawn.separator)).toEqual(
      (isCanvas ? [...rows.slice(0, 2), ...entered] : expected).map(select),
    );
    expect(first.counts.entered).toBe(entered.length);
    for (const [id, , report] of importMoodleFeedback(zipSync(first.reports))) expect(report).toContain(`_${id}_`);
    const next = await read(expected);
    const second = await next.fill(marks);
    expect(second.counts.entered).toBe(0);
    expect(second.marks).toEqual(expect.arrayContaining(next.listMarks(Buffer.from(first.csv))));
    expect(readCsv(second.csv, drawn.separator)).toEqual((isCanvas ? rows.slice(0, 2) : expected).map(select));
  });
  await fc.assert(property, { numRuns: 200 });
});

test('after marks given by hand, an import loses no mark, and changes only those that were graded', async () => {
  const path = join(temporaryFolder(), 'export.zip');
  // Canvas reads no tabs.
  const courses = course.filter(({ separator }) => separator !== '\t');
  const property = fc.property(courses, async (drawn) => {
    const { kind, replace, exportsAgain, language, separator } = drawn;
    const students = kind === 'Canvas groups' ? shareInGroups(drawn.students) : drawn.students;
    const { rows, scores, isCanvas, marks, read } = await openCourse({ ...drawn, students }, path);
    const top = rows.length - students.length;
    const current = students.map(({ old, byHand }) => byHand ?? old);
    const latest = exportsAgain ? rows.map((row, i) => (i < top ? row : row.with(4, current[i - top]))) : rows;
    const { csv } = await (await read(latest, replace)).fill(marks);

    function upload(): readonly string[] {
      if (!isCanvas) {
        const titles = { identifier: language[0], grade: language[4], modified: 'Notes', participant: language[6] };
        const grades = importMoodleGrades(csv, { ...titles, decimalMark: ',' }, 10, separator);
        // Moodle skips a record that has changed since the download.
        return students.map(({ byHand }, i) => (byHand && !exportsAgain ? byHand : `${grades[i + 1] ?? current[i]}`));
      }
      const ids = students.map((_, i) => `${310 + i}`);
      const teams = kind === 'Canvas groups' ? [...Map.groupBy(ids, (_, i) => students[i].group).values()] : [];
      const before = Object.fromEntries(ids.map((id, i) => [id, current[i]]).filter(([, mark]) => mark !== ''));
      const after = importCanvasGrades(csv, { 70: { ...before }, 71: before }, teams);
      expect(after[70]).toEqual(before);
      return ids.map((id) => after[71][id] ?? '');
    }

    const expected = students.map(({ group, byHand }, i) => {
      const submitter = kind === 'Canvas groups' ? students.findIndex((each) => each.group === group) : i;
      const [score, cell] = [`${scores[top + submitter] ?? ''}`, latest[top + i][4]];
      const isEntered = score !== '' && (cell === '' || (replace && cell !== 'EX' && cell !== score));
      // No file can protect a mark in Canvas that is newer than the last export, if its student is graded too.
      return isEntered && (isCanvas || exportsAgain || !byHand) ? score : current[i];
    });
    expect(upload()).toEqual(expected);
  });
  await fc.assert(property, { numRuns: 200 });
});
