/** Every student has exactly one row, or `grade` stops and says how to go on. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer as readBytes } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findWantedFile, listNamedFolders } from '../../../../services/grader/find-program/commands.ts';
import { openZip } from '../../../../services/grader/submissions/entries.ts';
import { openSubmissions } from '../../../../services/grader/submissions/submissions.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { zip } from '../../../programs/zip.ts';

const wanted = 'ring.py';
/** Each file of a student names its owner, so a row shows whose files it has. */
const program = (i) => `run(Ring)  # owner ${i}\n`;
const other = (i) => `# owner ${i}\n`;
const prefixed = (prefix, files) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [prefix + name, content]));

const contents = [
  (i) => ({ 'ring.py': program(i) }),
  (i) => ({ 'ring.py': program(i), 'lockstep.py': other(i) }),
  (i, name) => ({ [`ring_${name}.py`]: program(i), 'report.pdf': other(i) }),
  (i) => ({ 'ring.py': program(i), [`tools${i}.py`]: other(i) }),
  (i, name) => ({ [`${2100 + i}_${name}.py`]: program(i) }),
  (i) => ({ 'lab 6.zip': zip({ 'lab/ring.py': program(i) }) }),
];

/** How a lecturer asks students to name a file or a folder. */
const ownNames = [
  ({ name, i }) => `${name}${i}`,
  ({ name, i }) => `${2100 + i}_${name}`,
  ({ name, i }) => `${name}_${2100 + i}_6_ring`,
  ({ name, i }) => `CSE_3111_${2100 + i}_${name}`,
  ({ name, i }) => `cs_101_${2100 + i}_${name}`,
  ({ name, i, variant }) => `cs_${101 + (variant % 3)}_${2100 + i}_${name}`,
  ({ name, i, variant }) => `${['cs_101', 'cse_101', 'CS_101'][variant % 3]}_${2100 + i}_${name}`,
  ({ name, i }) => `lab_6_2027_${name}${i}`,
  ({ name, i }) => `lab_6_2027_${2100 + i}_${name}`,
  ({ i }) => `lab_6_${2100 + i}_ring`,
  ({ name, i }) => `team_${1 + (i >> 1)}_${2100 + i}_${name}`,
  ({ name, i, variant }) => `2027013${variant % 2}_${142200 + i}_${name}`,
];

const ownEntries = [
  (stem, { i }) => ({ [`${stem}.py`]: program(i) }),
  (stem, { files }) => prefixed(`${stem}/`, files),
  (stem, { files }) => ({ [`${stem}.zip`]: zip(files) }),
];

const canvas = (nameOf) => (student) => {
  const { i, variant, files } = student;
  const prefix = `${nameOf(student)}_${variant === 9 ? 'LATE_' : ''}${3100 + i}`;
  return Object.fromEntries(
    Object.entries(files).map(([name, content], k) => [`${prefix}_${207000 + 10 * i + k}_${name}`, content]),
  );
};

/** `layout` is what the lecturer answers if `grade` asks. */
const exports = [
  { filesOf: ({ name, i, files }) => prefixed(`${name} Gil_${i}_assignsubmission_file/`, files) },
  { filesOf: ({ name, i, files }) => prefixed(`${name} Gil_${i}_assignsubmission_file_`, files) },
  {
    filesOf: ({ name, i, files }) =>
      prefixed(`Lab 6_${name}_${i}_attempt_2027-01-31-10-15-00`, { '.txt': other(i), ...prefixed('_', files) }),
  },
  { layout: 'canvas', filesOf: canvas(({ name }) => `gil${name}`) },
  { layout: 'canvas', filesOf: canvas(({ i }) => `team_${i + 1}`) },
  { layout: 'canvas', filesOf: canvas(({ i }) => `${i + 1}`) },
];

const ownLayout = fc
  .tuple(fc.constantFrom(...ownNames), fc.subarray(ownEntries, { minLength: 1 }))
  .map(([nameOf, entries]) => ({
    layout: 'entries',
    filesOf: (student) => entries[student.variant % entries.length](nameOf(student), student),
  }));

const student = fc.record({
  name: fc.constantFrom('amal', 'bea', 'chen', 'zoë', '张三', 'dan', 'eve'),
  variant: fc.nat(9),
  content: fc.constantFrom(...contents),
});

async function ownersOf(entries): Promise<readonly string[]> {
  const owners = [];
  for (const entry of entries) {
    if (entry.kind === 'folder') owners.push(...(await ownersOf(entry.list())));
    else if (entry.name.endsWith('.zip'))
      owners.push(...(await ownersOf((await openZip(await readBytes(entry.read()))).entries)));
    else owners.push(...((await readBytes(entry.read())).toString().match(/(?<=owner )\d+/) ?? []));
  }
  return owners;
}

/** Returns the owners of the files in each row. */
async function readRows(path, layout?) {
  const { submissions } = await openSubmissions(path, { wanted, layout });
  const rows = [];
  for (const { list } of submissions) rows.push([...new Set(await ownersOf(list()))].join(' and '));
  return rows.toSorted();
}

function write(files, isZip) {
  const path = join(temporaryFolder(), isZip ? 'class.zip' : 'class');
  if (isZip) writeFileSync(path, zip(files));
  else writeFiles(path, files);
  return path;
}

const unwrapped = (files) => files;
const wrappers = [
  unwrapped,
  unwrapped,
  (files) => prefixed('submissions/', files),
  (files) => prefixed('lab6/submissions/', files),
  (files) => ({ 'export.zip': zip(files) }),
];

test('every student has exactly one row, or grade stops with advice that leads there', async () => {
  const property = fc.property(
    fc.oneof(fc.constantFrom(...exports), ownLayout),
    fc.array(student, { minLength: 1, maxLength: 7 }),
    fc.constantFrom(...wrappers),
    fc.boolean(),
    async ({ filesOf, layout }, drawn, wrap, isZip) => {
      const students = drawn.map(({ content, ...each }, i) => ({ ...each, i, files: content(i, each.name) }));
      const files = Object.assign({}, ...students.map(filesOf));
      const rows = await readRows(write(wrap(files), isZip)).catch((error) => {
        const mayBeCanvas = Object.keys(files).some((name) => /\d_\d+_/.test(name));
        if (wrap === unwrapped && !mayBeCanvas && students.length > 1) throw error;
        expect(error.message).toMatch(/may be from one student|has several programs|may be one student's/);
        return readRows(write(files, isZip), /--layout single/.test(error.message) ? 'single' : layout);
      });
      expect(rows, Object.keys(wrap(files)).join('\n')).toEqual(students.map(({ i }) => `${i}`));
    },
  );
  await fc.assert(property, { numRuns: 100 });
});

test('a course and a roll number in capitals give a row for each file, and in small letters a question', async () => {
  const namedAfter = (course) => write({ [`${course}_2101_amal.py`]: program(0), [`${course}_2102_bea.py`]: other(1) });
  expect(await readRows(namedAfter('CSE_3111'))).toEqual(['0', '1']);
  await expect(readRows(namedAfter('cs_101'))).rejects.toThrow('If each file is a submission, add --layout entries');
});

test('a whole class from Canvas is read without a question, and a student with several programs is named', async () => {
  const students = Array.from({ length: 12 }, (_, i) => ({ i, files: contents[i % contents.length](i, `s${i}`) }));
  const path = write(Object.assign({}, ...students.map(canvas(({ i }) => `student${i}`))), false);
  const { notices } = await openSubmissions(path, { wanted });
  expect(notices).toEqual([
    'Read as an export of Canvas with 12 submissions.',
    expect.stringMatching(/files of one student: student3_3103_207030_ring.py, student3_3103_207031_tools3.py$/),
    expect.stringContaining('student9'),
  ]);
});

test.each([
  [{ 'submissions/amal/ring.py': '', 'submissions/bea/ring.py': '', 'README.txt': '' }, false, /grade .*submissions\./],
  [{ 'submissions/amal/ring.py': '', 'submissions/bea/ring.py': '', 'README.txt': '' }, true, /unpack the zip file/],
  [{ 'a/amal.zip': '', 'a/bea.zip': '', 'b/chen.zip': '', 'b/dan.zip': '' }, false, /several programs: amal.zip, bea/],
  [{ 'amal/main.py': '', 'amal/report.pdf': '' }, true, /For one student, add --layout single/],
  [{ 'ring.py': '', 'tools.py': '' }, false, /For one student, add --layout single/],
])('stops for %j', (files, isZip, message) => expect(readRows(write(files, isZip))).rejects.toThrow(message));

test.each([
  [{ 'amal/ring.py': '', 'amal/lockstep.py': '' }, true, undefined, ['amal']],
  [{ 'ring.py': '', 'lockstep.py': '', 'TASK.md': '' }, false, undefined, ['class']],
  [{ 'ring.py': '', 'bully.py': '', 'berkeley.mjs': '', 'lockstep.py': '' }, true, undefined, ['class']],
  [{ 'amal.zip': zip({ 'bully.py': program(0), 'cristian.py': program(0) }) }, false, undefined, ['amal']],
  [{ 'ring.py': '', 'tools.py': '' }, false, 'single', ['class']],
  [{ 'amal/ring.py': '', 'amal/old/ring.py': '', 'amal/lab.zip': '' }, false, undefined, ['amal']],
  [{ 'ring.py': '', 'amal/ring.py': '', 'lockstep.py': '' }, false, undefined, ['amal', 'ring']],
])('finds the submissions of %j', async (files, isZip, layout, names) => {
  const { submissions } = await openSubmissions(write(files, isZip), { wanted, layout });
  expect(submissions.map(({ name }) => name)).toEqual(names);
});

/** Each file is a program, apart from `tools.py`. Its first line is its path. */
function openClass(paths: string, command = 'python3 ring.py') {
  const files = paths.split(' ').map((path) => [path, `${path}\n${path.endsWith('tools.py') ? '' : program(0)}`]);
  return openSubmissions(write(Object.fromEntries(files), false), {
    wanted: findWantedFile({ command }),
    namedFolders: listNamedFolders({ command }),
  });
}

const repositories = 'amal/lab1/cristian.py amal/lab2/ring.py bea/lab1/cristian.py bea/lab2/ring.py';
const date = '2026-12-07-09-15-00';

test.each([
  [repositories, 'amal bea', 'python3 lab2/ring.py'],
  [repositories, 'amal bea'],
  ['amal/lab1/cristian.py amal/lab2/ring.py', 'amal', 'python3 lab2/ring.py'],
  ['amal/lab1/cristian.py amal/lab2/ring.py', 'amal'],
  ['amal/one/main.py amal/two/main.py', 'amal', 'cd two && python3 main.py'],
  ['amal/uhren/main.py amal/wahl/ring.py bea/uhren/main.py bea/wahl/ring.py', 'amal bea'],
  ['amal/ring_amal.py amal/bully_amal.py bea/ring_bea.py bea/bully_bea.py', 'amal bea'],
  ['amal/ring_amal.py amal/sockets_amal.py', 'amal'],
  ['gil_311_901_ring_ana.py gil_311_902_bully_ana.py ng_312_903_ring_bea.py ng_312_904_bully_bea.py', 'gil_311 ng_312'],
  ['gilana_3101_9001_ring.py gilana_3101_9002_tools.py', 'gilana_3101'],
  [
    `L_s1_尝试_${date}.txt L_s1_尝试_${date}_ring.py L_s2_尝试_${date}.txt L_s2_尝试_${date}_ring.py L_s2_尝试_${date}_tools.py`,
    'L_s1 L_s2',
  ],
  [`lab_6_amal_${date}_ring.py lab_6_bea_${date}_ring.py`, `lab_6_amal_${date}_ring lab_6_bea_${date}_ring`],
])('%s has the submissions %s', async (paths, names, command = undefined) => {
  const { submissions } = await openClass(paths, command);
  expect(submissions.map(({ name }) => name).join(' ')).toBe(names);
});

test.each([
  ['all/ring_amal.py all/bea.py'],
  ['all/ring_amal.py all/bully_bea.py'],
  ['all/amal/ring.py all/bea/main.py'],
  ['all/s1/ring.py all/s2/main.py'],
  ['all/amal/lab2/ring.py all/bea/lab2/ring.py', 'python3 lab2/ring.py'],
  ['course/lab1/amal/cristian.py course/lab2/amal/ring.py course/lab2/bea/ring.py'],
  ['a/team1/ring.py a/team2/ring.py b/team1/ring.py b/team2/ring.py'],
  ['cs_101_2101_ring.py cs_101_2102_bea.py'],
])('%s may be from several students', (paths, command = undefined) =>
  expect(openClass(paths, command)).rejects.toThrow('--layout entries'),
);

test.each([
  'gil_LATE_311_1000_ring-1.py',
  'gil_311_1000_ring-1.py',
  'gil_LATE_311_1000_ring.py',
  'gil_LATE_311_1000_final.py',
])('in Canvas, %s replaces the earlier attempt', async (latest) => {
  const [{ list, remarks }] = (await openClass(`gil_311_999_ring.py ${latest} ng_312_998_ring.py`)).submissions;
  const texts = await Array.fromAsync(list(), async (entry) => `${await readBytes(entry.read())}`);
  expect(texts).toEqual([expect.stringContaining(latest)]);
  expect(remarks.join()).toContain('earlier ring.py');
});
