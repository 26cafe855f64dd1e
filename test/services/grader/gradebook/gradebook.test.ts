/** From the exports of Moodle and Canvas to files that their importers accept. No program is started. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { hasOtherMarks } from '../../../../services/grader/gradebook/earlier-run.ts';
import { readGradebook } from '../../../../services/grader/gradebook/gradebook.ts';
import { openSubmissions } from '../../../../services/grader/submissions/submissions.ts';
import { writeZip } from '../../../../shared/formats/zip.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import {
  importCanvasFeedback,
  importCanvasGrades,
  importMoodleFeedback,
  importMoodleGrades,
} from '../../../programs/importers.ts';
import { zip } from '../../../programs/zip.ts';

/** `shares` has the names of the export's files, and the part of the points that each one's submission gets. */
async function fill(shares, exported, column?, replace = false, earlier = undefined) {
  const path = join(temporaryFolder(), 'export.zip');
  writeFileSync(path, zip(Object.fromEntries(Object.keys(shares).map((name) => [name, '']))));
  const { submissions } = await openSubmissions(path);
  const { title, listMarks, fill } = readGradebook(
    Buffer.from(exported),
    'grades.csv',
    { column, replace },
    submissions,
  );
  const shareOf = ({ name }) => Object.entries(shares).find(([file]) => file.replace('LATE_', '').startsWith(name))[1];
  const marks = submissions.map((submission) =>
    shareOf(submission) === undefined
      ? { submission, whyNoMark: 'it cannot start', report: 'no mark' }
      : { submission, share: shareOf(submission), report: submission.name },
  );
  const filled = await fill(marks);
  const realPath = join(temporaryFolder(), 'grades-filled.csv');
  writeFileSync(realPath, earlier?.csv ?? '');
  const dropsEarlier = hasOtherMarks({ hadContent: earlier !== undefined, realPath }, listMarks, filled.marks);
  return { title, dropsEarlier, ...filled, zip: await writeZip(filled.reports) };
}

describe('Moodle', () => {
  const english = {
    identifier: 'Identifier',
    grade: 'Grade',
    modified: 'Last modified (grade)',
    participant: 'Participant ',
    decimalMark: '.',
  };
  const german = {
    identifier: 'ID',
    grade: 'Bewertung',
    modified: 'Zuletzt geändert (Bewertung)',
    participant: 'Teilnehmer/in',
    decimalMark: ',',
  };
  const lastTitles = 'Grade,"Maximum Grade","Grade can be changed","Last modified (grade)","Feedback comments"';
  const shares = {
    'Ana Gil_11_assignsubmission_file/ring.py': 1,
    'Ana Gil_12_assignsubmission_file/ring.py': 0,
    'Zoë O’Ng_13_assignsubmission_file_ring.py': 2 / 3,
  };
  const worksheet = `\uFEFFIdentifier,"Full name","ID number",Status,${lastTitles}
"Participant 12","Ana Gil",2101,Submitted,55.00,100.00,Yes,"Friday, 1 January 2027, 9:00 AM","Say ""why"",\nplease"
"Participant 11","Ana Gil",2102,Submitted,,100.00,Yes,-,
"Participant 13","Zoë O’Ng",2103,Submitted,,100.00,Yes,-,
"Participant 14","Dan Roe",2104,"No submission",,100.00,Yes,-,
`;

  test('gets the grades on its own scale, and a report for each participant', async () => {
    const { csv, zip, problems } = await fill(shares, worksheet, undefined, true);
    expect([importMoodleGrades(csv, english, 100), problems]).toEqual([{ 11: 100, 12: 0, 13: 66.67 }, []]);
    expect(csv).toContain('"Friday, 1 January 2027, 9:00 AM","Say ""why"",\nplease"\n');
    expect(importMoodleFeedback(zip)).toEqual([
      ['11', 'feedback.txt', 'Ana Gil_11_assignsubmission_file'],
      ['12', 'feedback.txt', 'Ana Gil_12_assignsubmission_file'],
      ['13', 'feedback.txt', 'Zoë O’Ng_13_assignsubmission_file'],
    ]);
  });

  test('in German, for an anonymous assignment', async () => {
    const { csv } = await fill(
      { 'Teilnehmerin_13_assignsubmission_file/ring.py': 0.25 },
      'ID,Status,Bewertung,Bestwertung,"Zuletzt geändert (Bewertung)"\r\nTeilnehmer/in13,Abgegeben,,"10,00",-\r\n',
    );
    expect(importMoodleGrades(csv, german, 10)).toEqual({ 13: 2.5 });
    expect(csv).toContain('"2,5"');
  });

  test("gives a group's grade to its members, and not to the participant who has the group's id", async () => {
    const rows = ['1,Ana Gil,-,Team 2', '2,Bea Ng,-,Team 1', '3,Chen Li,-,Team 2'];
    const { csv, zip } = await fill(
      { 'Team 1_1_assignsubmission_file/ring.py': 1, 'Team 2_2_assignsubmission_file/ring.py': 0.5 },
      `Identifier,Full name,Status,Group,${lastTitles}\n${rows.map((row) => `Participant ${row},,10,Yes,-,\n`).join('')}`,
    );
    expect(importMoodleGrades(csv, english, 10)).toEqual({ 1: 5, 2: 10, 3: 5 });
    expect(importMoodleFeedback(zip).map(([id, , text]) => `${id}: ${text.slice(0, 6)}`)).toEqual([
      '1: Team 1',
      '2: Team 2',
    ]);
  });

  test('names a submission that has no row', async () => {
    const { problems } = await fill(
      { ...shares, 'Eve Poe_15_assignsubmission_file/ring.py': 1 },
      worksheet.replace('55.00', ''),
    );
    expect(problems).toEqual([expect.stringMatching(/^Eve Poe_15_.* has no row/)]);
  });

  const from = (...authors) =>
    Object.fromEntries(authors.map((author) => [`${author}_assignsubmission_file/ring.py`, 1]));
  const withGroups = (...groups) =>
    `Identifier,Full name,Status,Group,${lastTitles}\n${groups.map((group, i) => `Participant ${i + 1},Student ${i},-,${group},,10,Yes,-,\n`).join('')}`;

  test.each(['55.00', 'absent'])('keeps the mark %s without a report, and replaces it on request', async (old) => {
    const marked = worksheet.replace('55.00', old);
    const kept = await fill(shares, marked);
    expect(kept).toMatchObject({ title: 'Grade', counts: { entered: 2, kept: 1, empty: 1 } });
    expect(kept.csv).toContain(`,${old},`);
    expect(kept.problems.join()).toMatch(new RegExp(`^Ana Gil_12.* ${old} in line 2 .* is 0\\..*--replace`));
    expect(importMoodleFeedback(kept.zip).map(([id]) => id)).toEqual(['11', '13']);
    const { notices } = await fill(shares, marked, undefined, true);
    expect(notices).toEqual([expect.stringMatching(`${old} .* replaced with 0`)]);
  });

  test('a program that could not start changes no cell, even with --replace', async () => {
    const none = Object.fromEntries(Object.keys(shares).map((name) => [name, undefined]));
    const { csv, problems } = await fill(none, worksheet, undefined, true);
    expect([importMoodleGrades(csv, english, 100), problems.length]).toEqual([{ 12: 55 }, 3]);
  });

  test.each([
    [['Group 1-11_7'], ['Group 1-11', 'Group 11-1'], { 1: 10 }, /^$/],
    [['Group 1-11_7', 'Group 11-1_8'], ['Group 1-11', 'Group 11-1'], { 1: 10, 2: 10 }, /^$/],
    [['Ramp;D 1_7'], ['R&D_1', 'R&D_2'], { 1: 10 }, /^$/],
    [['111_7', 'B_8'], ['1/11', '11/1', 'B'], { 3: 10 }, /"1\/11" and "11\/1"/],
    [['A_7', 'A_9', 'B_8'], ['A', 'A', 'B'], { 3: 10 }, /^A_7.*A_9.* also fits line 2/],
    [['1.1_71', '1.10_80', '1.2_72'], ['1.1', '1.1', '1.2'], { 3: 10 }, /changed the group 1\.10 into 1\.1/],
    [['1.1_71', '1.10_80'], ['1.1', '1.10'], { 1: 10, 2: 10 }, /^$/],
    [['Default group'], ['Default group', 'B'], { 1: 10 }, /^Default group.* gets no report/],
  ])('the submissions %j of the groups %j give %j', async (authors, groups, marks, says) => {
    const { csv, problems, notices } = await fill(from(...authors), withGroups(...groups));
    expect(importMoodleGrades(csv, english, 10)).toEqual(marks);
    expect([...problems, ...notices].join()).toMatch(says);
  });

  test('names two columns that have the groups', () =>
    expect(fill(from('A_7'), withGroups('B', 'A').replace('-,B', 'A,B'))).rejects.toThrow('"Status" and "Group"'));

  test.each([
    [worksheet.replace('Participant 14', 'Participant 11'), /line 4 and in line 6/],
    [worksheet.replace('11","Ana Gil', '11","Eve Poe'), /line 4, but the name there is "Eve Poe"/],
  ])('enters nothing if the row is in doubt %#', async (exported, says) => {
    const { csv, problems } = await fill(shares, exported);
    expect([importMoodleGrades(csv, english, 100)[11], problems[0]]).toEqual([undefined, expect.stringMatching(says)]);
  });

  test('finds a name of two single characters', async () => {
    const { csv } = await fill(from('李 明_101'), '识别码,全名,状态,成绩,最高成绩\n参与者101,李 明,已提交,,100.00\n');
    expect(csv).toContain('已提交,100,100.00');
  });

  test('takes the column that Moodle reads, beside an added column of numbers', async () => {
    const exported = `Identifier,Full name,${lastTitles},Week\nParticipant 1,Ana,,100,Yes,-,,6\n`;
    expect(importMoodleGrades((await fill(from('Ana_1'), exported)).csv, english, 100)).toEqual({ 1: 100 });
  });

  test.each([
    ['has only late work', from('Student 1_2'), true],
    ['gives another mark', { 'Student 0_1_assignsubmission_file/ring.py': 0.5 }, true],
    ['gives no mark', { 'Student 0_1_assignsubmission_file/ring.py': undefined }, true],
    ['gives the same mark and another', from('Student 0_1', 'Student 1_2'), false],
  ])("a run that %s lacks one of the last run's marks", async (_, shares, isLacking) => {
    const exported = withGroups('', '');
    const second = await fill(shares, exported, undefined, false, await fill(from('Student 0_1'), exported));
    expect(second.dropsEarlier).toBe(isLacking);
  });

  test('writes a name that looks like a formula as text, and leaves what Moodle imports', async () => {
    const exported = withGroups('', '').replace('Student 0', '=Ana+1').replace('Yes,-,\n', 'Yes,-,- good\n');
    const first = await fill(from('=Ana+1_1'), exported);
    expect(first.csv).toBe(exported.replaceAll('"', '').replace('=Ana+1,-,,', "'=Ana+1,-,,10"));
    expect((await fill(from('=Ana+1_1'), first.csv)).csv).toBe(first.csv);
  });

  test('takes the column Grade, although another column has a number after a text', async () => {
    const exported = 'Identifier,Full name,Grade,Out of,Tutor,Room\nParticipant 1,Ana,,10,Roe,12\n';
    expect((await fill(from('Ana_1'), exported)).csv).toBe(exported.replace(',,', ',10,'));
  });

  test('finds the names behind a column that the lecturer has inserted', async () => {
    const rows = ['1,x,Ana', '2,x,Bea', '3,y,Chen'].map((row) => `Teilnehmer/in${row},-,,10\n`);
    const exported = `ID,Raum,Name,Status,Bewertung,Bestwertung\n${rows.join('')}`;
    const { csv } = await fill(from('Ana_1', 'Bea_2', 'Chen_9'), exported);
    expect(csv).toBe(exported.replaceAll('a,-,', 'a,-,10'));
  });

  test.each([
    ['Gil Ana', 'Ana M. Gil', 1],
    ['Eve M Poe', 'Ana M Gil', 0],
    ['ONg', "O'Ng", 1],
  ])('for a file of %s and a row of %s, enters %i marks', async (author, listed, entered) => {
    const { counts } = await fill(from(`${author}_1`, 'Student 1_2'), withGroups('', '').replace('Student 0', listed));
    expect(counts.entered - 1).toBe(entered);
  });

  test('has nothing to say about a mark that is already in its cell, and gives the report', async () => {
    const first = await fill(from('Student 0_1'), withGroups(''));
    const second = await fill(from('Student 0_1'), first.csv.replace(',10,', ',10.00,'), undefined, false, first);
    for (const run of [first, second]) expect(run).toMatchObject({ problems: [], notices: [], dropsEarlier: false });
    expect(importMoodleFeedback(second.zip)).toHaveLength(1);
  });

  test.each([
    ['', 1, 'stays empty'],
    ['4', 0, 'grade 4'],
  ])('with %j in the cell, a student without a mark gets %i reports', async (old, count, says) => {
    const exported = withGroups('').replace(',10,', `${old},10,`);
    const { zip, problems } = await fill({ 'Student 0_1_assignsubmission_file/ring.py': undefined }, exported);
    expect([importMoodleFeedback(zip).length, problems]).toEqual([count, [expect.stringContaining(says)]]);
  });

  test.each([
    ['another encoding', (csv) => Buffer.from(`${csv}é`, 'latin1'), true],
    ['another student', (csv) => csv.replace('Participant 1', 'Participant 9'), true],
    ['a row of totals', (csv) => `${csv}Lab 6 total,,,,10\n`, false],
  ])('says whether a mark is lost if the last run has %s', async (_, change, isLost) => {
    const exported = withGroups('', '');
    const { csv } = await fill(from('Student 0_1'), exported);
    const second = await fill(from('Student 0_1'), exported, undefined, false, { csv: change(csv) });
    expect(second.dropsEarlier).toBe(isLost);
  });

  test.each([
    ['', undefined, 'it is empty'],
    ['Marks\nname,score\n', undefined, 'Line 2 starts with "name"'],
    ['Participant 1,Ana,,10\nParticipant 2,Bea,,10', undefined, 'no row of titles above line 1'],
    ['ID,Name,Note\nParticipant 1,Ana,', undefined, 'marks in line 2'],
    ['ID,Name,Note,Max\nParticipant 1,Ana,,10', 'Lab', 'no column Lab'],
    ['ID,Name,Note,Max\nParticipant 1,Ana,,0', 'Note', 'for "Note": line 2 has "0"'],
    ['ID,Name,Note,Max,Note,Max\nParticipant 1,Ana,,10,,10', undefined, 'Rename one'],
    ['ID,Name,Note,Max\nP 1,Ana,,10\nP 2,Bea,,10\nP 3,Chen,,9', undefined, 'line 4 has "9"'],
  ])('names what is wrong in %j', (exported, column, reason) =>
    expect(fill(from('Ana_1'), exported, column)).rejects.toThrow(reason),
  );

  test('asks which of two columns is meant', async () => {
    const exported =
      'Identifier,Full name,Note,Note maximale,Viva,Viva out of\nParticipant 1,Ana,,100,4,5\nParticipant 2,Bea,,100,3,5\n';
    await expect(fill(from('Ana_1'), exported)).rejects.toThrow(/"Note" and "Viva".*--column "Note"/);
    expect((await fill(from('Ana_1'), exported, 'Note')).csv).toBe(exported.replace(',,', ',100,'));
  });

  test.each(['', 'sep=;\n', 'Lab 6, marks;;;\n\n', 'Course 1\nLab 6;2027\n'])(
    'reads a spreadsheet with totals, after %j',
    async (top) => {
      const exported = 'ID;Name;Bewertung;Bestwertung\nTeilnehmer/in13;Zoë O’Ng;;10\nSumme;;0;\n';
      expect((await fill(shares, top + exported)).csv).toBe(exported.replace(';;', ';6,67;'));
    },
  );

  test.each([' Ana ', '"Gil, Ana"', '"Ana ""Bea"" Gil"', 'Ana \uFFFD'])('keeps the name %j', async (name) => {
    const rows = (grade) => `Identifier,Full name,Grade,Maximum grade\nParticipant 1,${name},${grade},100\n`;
    expect((await fill(from('Ana_1'), rows(''))).csv).toBe(rows('100'));
  });

  test('fills in UTF-16 as it does UTF-8', async () =>
    expect((await fill(shares, Buffer.from(worksheet, 'utf16le'))).csv).toBe((await fill(shares, worksheet)).csv));

  test.each([
    [worksheet.replace('"Dan Roe"', 'Roe, Dan'), 'line 6 has 10 cells'],
    [worksheet.replace('"Dan Roe"', '"Dan Roe'), 'line 6 has a quote'],
    [worksheet.replace('"Dan Roe"', ' "Roe, Dan" '), 'line 6 has a quote'],
    [worksheet.replace('100.00', '90'), 'line 2 has "90" as the maximum grade'],
    [worksheet.replaceAll('100.00', '"fail\npass"'), 'it has no maximum grade'],
    [worksheet.replaceAll('Participant 1', 'Participant 9'), 'none of its rows can take a score'],
    ['submission,score\namal,1\n', "neither Moodle's grading worksheet nor Canvas' gradebook"],
    [Buffer.from(worksheet.slice(1), 'latin1'), 'not CSV in UTF-8'],
  ])('refuses the wrong file %#', (exported, reason) => expect(fill(shares, exported)).rejects.toThrow(reason));
});

describe('Canvas', () => {
  const files = {
    900: ['31', 'report.pdf'],
    901: ['31', 'ring.py'],
    902: ['32', 'lab.zip'],
    903: ['33', 'ring.py'],
  } as const;
  const shares = {
    'gilana_31_900_report.pdf': 1,
    'gilana_31_901_ring.py': 1,
    'ngzoë_LATE_32_902_lab.zip': 0.25,
    'team_2_33_903_ring.py': 0,
    'roedan_34_904_ring.py': 1,
  };
  const gradebook = `Student,ID,SIS User ID,SIS Login ID,Section,Notes,Lab 5 (70),"Lab 6, ring (71)",Current Score (2027)
,,,,,,,Manual Posting,
    Points Possible,,,,,,5.00,10.00,(read only)
"Gil, Ana",31,007,agil,A,,4.00,,80.00
"Ng, Zoë",32,008,zng,A,ill,3.00,9.00,60.00
"Li, Chen",33,009,cli,B,,,,
"Roe, Dan",34,010,droe,B,,,EX,
"Poe, Eve",35,011,epoe,B,,,,
`;
  const expected = { 71: { 31: '10', 32: '2.5', 33: '0' } };

  test('gets the grades of one assignment, and a report that the student can open', async () => {
    const { csv, zip, problems } = await fill(shares, gradebook, 'lab 6, ring', true);
    expect([importCanvasGrades(csv), problems]).toEqual([
      expected,
      [expect.stringMatching(/^roedan_34 has the grade EX/)],
    ]);
    const open = (name, bytes) => strFromU8(name.endsWith('.zip') ? unzipSync(bytes)['feedback.txt'] : bytes);
    expect(importCanvasFeedback(zip, files).map(([user, name, bytes]) => [user, name, open(name, bytes)])).toEqual([
      ['31', 'ring.py', 'gilana_31'],
      ['32', 'lab.zip', 'ngzoë_32'],
      ['33', 'ring.py', 'team_2_33'],
    ]);
  });

  test('names the only assignment, which may be another lab, and keeps its marks', async () => {
    const exported = 'Student,ID,Section,Lab 5 (70)\nPoints Possible,,,5.00\nAna,31,A,4.00\n';
    expect(await fill(shares, exported)).toMatchObject({ title: 'Lab 5 (70)', csv: exported.replace(/Ana.*\n/, '') });
  });

  test('an empty cell would remove a newer mark, and that of its group, so the file has none', async () => {
    const exported =
      'Student,ID,Section,Lab 5 (70),Lab 6 (71)\nPoints Possible,,,5,10\nAna,31,A,,\nBea,32,A,,\nChen,33,A,,\n';
    const upload = (csv) => importCanvasGrades(csv, { 70: { 31: '4' }, 71: { 33: '7' } }, [['31', '32']]);
    expect(upload(exported.replace('31,A,,', '31,A,,10'))).toEqual({ 70: {}, 71: {} });
    const { csv } = await fill({ 'team_31_900_ring.py': 1 }, exported, 'Lab 6');
    expect(upload(csv)).toEqual({ 70: { 31: '4' }, 71: { 31: '10', 32: '10', 33: '7' } });
  });

  test.each([
    ['another assignment', '(71)', '(72)'],
    ['another maximum', '10.00', '20.00'],
    ['a newer mark', '4.00,,', '4.00,6,'],
  ])("the last run's mark is lacking in a gradebook with %s", async (_, text, replacement) => {
    const first = await fill({ 'gil_31_900_ring.py': 1 }, gradebook, 'Lab 6, ring');
    const second = await fill(
      { 'li_33_903_ring.py': 1 },
      gradebook.replace(text, replacement),
      'Lab 6, ring',
      true,
      first,
    );
    expect(second).toMatchObject({ dropsEarlier: true, csv: expect.not.stringContaining('Ana') });
    expect(importCanvasFeedback(second.zip, files).map(([user]) => user)).toEqual(['33']);
  });

  test('writes a name that looks like a formula as text', async () => {
    const { csv } = await fill({ 'gil_31_900_ring.py': 1 }, gradebook.replace('Gil, Ana', '=1+1'), 'Lab 6, ring');
    expect([csv, importCanvasGrades(csv)]).toEqual([expect.stringContaining("\n'=1+1,31,"), { 71: { 31: '10' } }]);
  });

  test.each([
    [['a.doc', 'b.jpg', 'c.zip'], '902_feedback.zip'],
    [['a.zip', 'lockstep.py'], '901_feedback.txt'],
    [['lockstep.py', 'ring.pdf.py'], '901_feedback.txt'],
  ])('attaches the report for %j to the file that is nearest to a program', async (names, end) => {
    const submitted = Object.fromEntries(names.map((name, i) => [`gil_LATE_31_${900 + i}_${name}`, 1]));
    expect(Object.keys(unzipSync((await fill(submitted, gradebook, 'Lab 6, ring')).zip))).toEqual([`gil_31_${end}`]);
  });

  test('counts the members of a group who get no mark', async () => {
    const { counts } = await fill({ 'group1_31_900_ring.py': 1 }, gradebook, 'Lab 6, ring');
    expect(counts).toEqual({ entered: 1, kept: 2, empty: 2 });
  });

  test('with semicolons, two columns of names and one assignment', async () => {
    const rows = ['Points Possible;;;;;10,00', 'Gil;Ana;31;;A;', 'Ng;Zoë;32;;A;', 'Li;Chen;33;;A;', 'Roe;Dan;34;;A;EX'];
    const { csv } = await fill(
      shares,
      `\uFEFFLastName;FirstName;ID;SIS Login ID;Section;Lab 6 (71)\n${rows.join('\n')}`,
    );
    expect(importCanvasGrades(csv)).toEqual(expected);
  });

  test.each([
    [gradebook, undefined, 'as in --column "Lab 5 (70)". It has Lab 5 (70), Lab 6, ring (71).'],
    [gradebook.replace('Section', 'Class'), undefined, 'no title Section'],
    [gradebook.replace('Points Possible', ''), undefined, 'no row Points Possible'],
    [gradebook.replace('"Poe, Eve"', 'Poe, Eve'), undefined, 'line 8 has 10 cells'],
    ['Student,ID,Year (2027),Section,Total\nPoints Possible,,,,5\n', undefined, 'no assignment'],
    ['Student,ID,Section,Lab (1)\nPoints Possible,,,5\nAna,3e1,A,\nBea,3.2,A,', undefined, 'line 4 has "3.2"'],
    [gradebook, 'Lab 7', 'choose the assignment with --column'],
    [gradebook.replace('5.00', '0.00'), 'Lab 5', 'the assignment has no points'],
  ])('refuses the wrong column %#', (exported, column, reason) =>
    expect(fill(shares, exported, column)).rejects.toThrow(reason),
  );
});
