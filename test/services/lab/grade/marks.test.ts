/** For random classes and gradebooks, each score reaches its own empty cell, and nothing else changes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readGradebook } from '../../../../services/lab/grade/gradebook.ts';
import { openSubmissions } from '../../../../services/lab/grade/submissions.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { importMoodleFeedback, readCsv } from '../../../programs/importers.ts';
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
  /** The points of each attempt. A program with `null` cannot start. */
  attempts: fc.array(fc.option(fc.nat(10)), { maxLength: 3 }),
});

const course = fc.record({
  kind: fc.constantFrom('students', 'groups', 'Canvas'),
  students: fc.array(student, { minLength: 1, maxLength: 8 }),
  language: fc.constantFrom(...Object.values(titles)),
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

test('a score goes into its own empty cell, all other cells stay, and a second grading changes nothing', async () => {
  const path = join(temporaryFolder(), 'export.zip');
  const property = fc.asyncProperty(course, async (drawn) => {
    const { kind, separator, top } = drawn;
    const { files, rows, scores, title, select } = kind === 'Canvas' ? exportCanvas(drawn) : exportMoodle(drawn);
    fc.pre(Object.keys(files).length > 0);
    writeFileSync(path, zip(files));
    const { submissions, close } = await openSubmissions(path, {
      wanted: 'ring.py',
      layout: kind === 'Canvas' ? 'canvas' : undefined,
    });
    const marks = await Array.fromAsync(submissions, async (submission) => {
      const score = JSON.parse(
        await readText(
          submission
            .list()
            .find(({ name }) => name === 'ring.py')
            .read(),
        ),
      );
      return { submission, share: score === null ? undefined : score / 10, report: submission.name };
    });
    close();

    async function grade(text: string) {
      const read = (column?: string) => readGradebook(Buffer.from(text), 'grades.csv', { column }, submissions);
      const gradebook = await read().catch((error) => {
        expect(error.message).toContain('--column');
        return read(title);
      });
      return gradebook.fill(marks);
    }

    const lines = rows.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(separator));
    const first = await grade(top + lines.join('\r\n'));
    const expected = rows.map((row, i) => row.with(4, row[4] || `${scores[i] ?? ''}`));
    expect(readCsv(first.csv, separator)).toEqual(expected.map(select));
    expect(first.counts.entered).toBe(rows.filter((row, i) => row[4] !== expected[i][4]).length);
    for (const [id, , report] of importMoodleFeedback(first.zip)) expect(report).toContain(`_${id}_`);
    expect(await grade(first.csv)).toMatchObject({ csv: first.csv, counts: { entered: 0 } });
  });
  await fc.assert(property, { numRuns: 200 });
});
