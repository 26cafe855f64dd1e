/** The files that the command line writes without a cluster. */
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, readFileSync, rmSync } from 'node:fs';
import { posix } from 'node:path';
import { listReleasedFolder, releasedPath } from '../../helpers/released-files.ts';
import { recordExercises } from './exercises.ts';
import type { RecordFolder } from './folder.ts';

/** What users wrote. It comes from the release before. */
const inputs = [
  '*/commands.txt',
  'assignments/*-lab/**',
  'check/lamport_clock.py',
  'console-token',
  'gradebook/!(*-filled).csv',
  'lab.env',
  'scenario-version-*.yaml',
  'submissions/*',
];

const programs = [
  { language: 'python', assignment: 'lamport-clock', runner: 'python3', file: 'lamport_clock.py' },
  { language: 'javascript', assignment: 'vector-clock', runner: 'node', file: 'vector-clock.mjs' },
  { language: 'typescript', assignment: 'vector-clock', runner: 'node', file: 'vector-clock.mts' },
];

const oneSeed = '--seeds 1 --jobs 1 --json';

/** Empties the folder first, because `new` and `grade` overwrite nothing. */
export async function recordCommands(folder: RecordFolder, newInputs: string | undefined): Promise<void> {
  rmSync(folder.root, { recursive: true, force: true });
  for (const name of listReleasedFolder(folder.previous))
    if (inputs.some((pattern) => posix.matchesGlob(name, pattern)))
      cpSync(releasedPath(`${folder.previous}/${name}`), folder.path(name));
  if (newInputs !== undefined) cpSync(newInputs, folder.root, { recursive: true });
  await recordScenarios(folder);
  await recordAssignments(folder);
  await recordFailures(folder);
  await recordGrades(folder);
  await recordExercises(folder);
}

async function recordScenarios(folder: RecordFolder): Promise<void> {
  await folder.run('scenarios lab-sheet-average > scenario-printed-lab-sheet-average.yaml');
  await folder.run('run lab-sheet-average --history history-lab-sheet-average.jsonl');
  await folder.run('run scenario-version-5-two-faults.yaml --json > run-two-faults.json');
  for (const file of globSync('scenario-version-*.yaml', { cwd: folder.root }))
    await folder.run(`run ${file} --history history-of-${file.replace('.yaml', '.jsonl')}`);
}

async function recordAssignments(folder: RecordFolder): Promise<void> {
  await folder.run('new ./assignments/time-lab handouts/time-lab --copy-for students');
  for (const name of ['vector-clock', 'berkeley'])
    await folder.run(`new ${name} assignments/copy-of-${name} --copy-for lecturer`);
  for (const { language, assignment, runner, file } of programs) {
    const place = `programs/${language}`;
    await folder.run(`new ${assignment} ${place} --language ${language}`);
    folder.write(`skeletons/${language}/${file}`, folder.read(`${place}/${file}`));
    folder.write(`${place}/${file}`, folder.readPrevious(`${place}/${file}`));
    const report = await folder.run(`check ${assignment} --stage two-nodes ${oneSeed} -- ${runner} ${file}`, { place });
    folder.write(`check/passed-${language}.json`, report);
  }
}

async function recordFailures(folder: RecordFolder): Promise<void> {
  const options = `${oneSeed} --junit junit.xml --gradescope results.json`;
  folder.write('check/lockstep.py', folder.read('programs/python/lockstep.py'));
  await folder.run(`check ../assignments/time-lab ${options} -- python3 lamport_clock.py > failed.json`, {
    place: 'check',
    codes: [1],
  });

  const failure = 'check/failures/time-lab-relay';
  folder.write('scenario-written-by-check.yaml', folder.read(`${failure}/scenario.yaml`));
  const conversations = ['n2', 'n1'].map((node) => converse(folder, `${failure}/input-${node}.jsonl`));
  folder.write('program-protocol-1.txt', conversations.join('\n'));
}

/** Each line of the input, and the correct program's reply. */
function converse(folder: RecordFolder, input: string): string {
  const program = folder.path('programs/python/lamport_clock.py');
  const replies = execFileSync('python3', ['-B', program], { input: folder.read(input), encoding: 'utf8' }).split('\n');
  return folder
    .lines(input)
    .map((line, i) => `> ${line}\n< ${replies[i]}\n`)
    .join('');
}

async function recordGrades(folder: RecordFolder): Promise<void> {
  // Lecturers copy the manual's second script, so it is a program that was written against this release.
  const [script] = readFileSync('docs/reference/grading.md', 'utf8').match(/^#!\/usr\/bin\/python3.*?(?=^```)/gms);
  folder.write('grade/run_autograder', script);
  // The exit code is 1 if a mark needs the lecturer's attention.
  for (const line of folder.lines('gradebook/commands.txt')) await folder.run(line, { codes: [0, 1] });
}
