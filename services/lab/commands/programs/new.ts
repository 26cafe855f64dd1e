/**
 * `lockstep new`: writes the skeleton, the library and the task of an assignment, or a copy of the assignment's own
 * folder. It never overwrites a file.
 */

import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { type Command, Option } from 'commander';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { formatTable } from '../../../../shared/core/text/table.ts';
import { mainFileName } from '../../../../shared/teaching/assignments/folder/fields.ts';
import { studentsCopyOf } from '../../../../shared/teaching/assignments/folder/writer.ts';
import { reasonOf, usageFailure } from '../../../common/cli/failure.ts';
import { findInvocation } from '../../../common/cli/invocation.ts';
import { formatCommand } from '../../../common/program/command.ts';
import { type FileKind, openOutput } from '../../../common/user-files/output.ts';
import { type OpenedAssignment, openAssignment, readStarterFile } from '../../../grader/check/assignment.ts';
import { libraryOf, programOf, taskOf } from '../../../starter/kit.ts';
import { type Language, languages } from '../../../starter/languages.ts';

const examples = `
Examples:
  npx lockstep new bully                               bully.py, lockstep.py and TASK.md in this folder
  npx lockstep new cristian lab1 --language javascript
  npx lockstep check bully -- python3 bully.py         the next step
  npx lockstep new bully my-lab --copy-for lecturer    the assignment as a folder, to edit
  npx lockstep new ./my-lab handout --copy-for students
`;

interface NewFile {
  readonly name: string;
  readonly purpose: string;
  readonly text: string;
}

interface Flags {
  readonly language: Language;
  readonly copyFor?: 'lecturer' | 'students';
}

export function registerNew(program: Command): void {
  program
    .command('new')
    .description('start an assignment: write its instructions, a skeleton and the library')
    .addHelpText('before', examples)
    .argument('<assignment>', 'the name of an assignment, or the path of its folder')
    .argument('[folder]', 'where to write the files', '.')
    .addOption(new Option('--language <name>', 'the language of the skeleton').choices(languages).default('python'))
    .addOption(
      new Option('--copy-for <reader>', "write the assignment's own folder instead; students get no hidden stage")
        .choices(['lecturer', 'students'])
        .conflicts('language'),
    )
    .action((typed: string, folder: string, { language, copyFor }: Flags) => {
      const opened = openAssignment(typed);
      const lines =
        copyFor === undefined ? writeStarterFiles(opened, language, folder) : writeCopy(opened, copyFor, folder);
      console.log(lines.join('\n'));
    });
}

/** A path that cannot be mistaken for the name of a built-in assignment. */
const asPath = (path: string): string => (isAbsolute(path) || path.startsWith('.') ? path : `.${sep}${path}`);

/** Returns the lines to print. The folder must be empty, so that students get no file that was there before. */
function writeCopy(
  { assignment, files }: OpenedAssignment,
  reader: NonNullable<Flags['copyFor']>,
  folder: string,
): readonly string[] {
  if (!isEmpty(folder))
    throw usageFailure(
      `${folder === '.' ? 'This folder' : folder} is not empty. Give a new folder for the copy, as in: new bully my-lab --copy-for ${reader}`,
    );
  let copy = files;
  try {
    if (reader === 'students') copy = studentsCopyOf(files);
  } catch (error) {
    throw usageFailure(reasonOf(error));
  }
  for (const [name, text] of copy) createFile(join(folder, name), text);
  const hidden = assignment.stages.filter(({ isHidden }) => isHidden).length;
  const command = (name: string): string => `  ${formatCommand([...findInvocation(), name, asPath(folder)])}`;
  return [
    ...[...copy.keys()].map((name) => `wrote  ${join(folder, name)}`),
    '',
    ...(reader === 'students'
      ? [`This copy leaves out ${pluralise(hidden, 'hidden stage')}. A student starts with:`, command('new')]
      : [
          `Edit ${join(folder, mainFileName)}, and give the assignment a name of its own. Then list its stages:`,
          command('check'),
        ]),
  ];
}

function isEmpty(folder: string): boolean {
  try {
    return readdirSync(folder).length === 0;
  } catch {
    return !exists(folder);
  }
}

/** Returns the lines to print. */
function writeStarterFiles(
  { assignment, path }: OpenedAssignment,
  language: Language,
  folder: string,
): readonly string[] {
  const skeleton = programOf(assignment, language, readStarterFile);
  /** How a command that is typed in `cwd` names the assignment. */
  const argumentIn = (cwd: string): string =>
    path === undefined ? assignment.name : asPath(relative(cwd, path) || '.');
  const task = `${taskOf(assignment, language, readStarterFile)}\n${describeChecking(argumentIn(folder), language, skeleton.name, folder)}`;
  // Several assignments may share a folder, and each needs its own task file.
  const taskName = holdsOtherText(join(folder, 'TASK.md'), task) ? `TASK-${assignment.name}-${language}.md` : 'TASK.md';
  const files: readonly NewFile[] = [
    { name: taskName, purpose: 'the instructions', text: task },
    { name: skeleton.name, purpose: 'your program', text: skeleton.text.replace('TASK.md', taskName) },
    ...libraryOf(language).map(({ name, source }) => ({ name, purpose: 'the library', text: readStarterFile(source) })),
  ];
  const rows = files.map(({ name, purpose, text }) =>
    createFile(join(folder, name), text)
      ? ['wrote', join(folder, name), purpose]
      : ['kept', join(folder, name), 'it exists already'],
  );
  // The library of an earlier release may lack the workload of this assignment.
  const otherLibraries = files.filter(
    ({ name, purpose, text }) => purpose === 'the library' && holdsOtherText(join(folder, name), text, Infinity),
  );
  const program = join(folder, skeleton.name);
  return [
    ...formatTable(rows, { leftColumns: 3 }),
    ...otherLibraries.map(
      ({ name }) =>
        `${join(folder, name)} is not the library of this release. To get that, delete the file and repeat this command.`,
    ),
    '',
    `Read ${join(folder, taskName)}, and edit ${program}. Then check your program:`,
    `  ${checkCommand(argumentIn('.'), language, program, '.')}`,
  ];
}

/** `cwd` is the folder in which the user types the command. */
function checkCommand(assignment: string, language: Language, program: string, cwd: string): string {
  return formatCommand([
    ...findInvocation(cwd),
    'check',
    assignment,
    '--',
    language === 'python' ? 'python3' : 'node',
    program,
  ]);
}

function describeChecking(assignment: string, language: Language, program: string, folder: string): string {
  const shell = (...commands: readonly string[]): string => ['```sh', ...commands, '```'].join('\n');
  const paragraphs = [
    '## Check your program',
    'Run this in the folder of your program:',
    shell(checkCommand(assignment, language, program, folder)),
    'A failure names the violated property, and shows a short run with your messages. The skeleton fails the first stage.',
    ...(language === 'typescript' ? ['Node runs TypeScript without checking the types. Your editor checks them.'] : []),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

/** Whether the path exists and its first `lines` lines differ from those of `text`. */
function holdsOtherText(path: string, text: string, lines = 1): boolean {
  const start = (whole: string): string => whole.split(/\r?\n/).slice(0, lines).join('\n');
  try {
    return start(readFileSync(path, 'utf8')) !== start(text);
  } catch {
    return exists(path);
  }
}

function exists(path: string): boolean {
  try {
    lstatSync(path);
    return true;
  } catch {
    return false;
  }
}

/** These files are there to be edited, so none is ever replaced. */
const newFile: FileKind = { noun: 'a new file', matches: () => false };

/** Returns false if the file exists already. */
function createFile(path: string, text: string): boolean {
  if (exists(path)) return false;
  openOutput(path, newFile).write([text]);
  return true;
}
