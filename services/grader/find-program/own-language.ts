/** Chooses the commands for a submission if the lecturer gives none. They then find the program as the lecturer's do. */
import { posix } from 'node:path';
import { looksLikeProgram } from '../submissions/by-name.ts';
import { stemOf } from '../submissions/entries.ts';
import { formatNames, isLibrary, isNamedAs, removeDownloadNumber, simplifyName } from '../submissions/file-names.ts';
import { isNamedAfterAnotherTask, isNamedAfterTask, seemsForAnotherTask } from '../submissions/labs.ts';
import { describeFiles } from './advice.ts';
import type { Contents } from './candidates.ts';
import { type Commands, findInterpreter } from './commands.ts';
import { importsLibrary } from './imports.ts';

/** Saved work may have a program in several languages. `problem` says why there is none. */
export type CommandChoice =
  | { readonly commands: readonly [Commands, ...Commands[]] }
  | { readonly problem: string; readonly remarks: readonly string[] };

export interface TaskNames {
  readonly assignment: string;
  /** The names of its skeletons, such as `ring.py` and `ring.mjs`. */
  readonly programs: readonly string[];
}

const extensions = /^\.(?:py|[cm]?[jt]s|java|c)$/;

const isJava = (path: string): boolean => simplifyName(path).endsWith('.java');

/** Some platforms accept no source files, but text. */
function extensionOf(path: string, { sourceOf }: Contents): string {
  const extension = posix.extname(simplifyName(path));
  if (extension !== '.txt' || !looksLikeProgram(sourceOf(path)) || !importsLibrary(sourceOf(path))) return extension;
  return sourceOf(path).includes('lockstep.mjs') ? '.mjs' : '.py';
}

/** The files beside `path` that are no programs themselves. A name that would need quotes is left out. */
function listParts(path: string, { files, sourceOf }: Contents): readonly string[] {
  const isPart = (other: string): boolean =>
    posix.dirname(other) === posix.dirname(path) &&
    posix.extname(other) === posix.extname(simplifyName(path)) &&
    !/\bmain\s*\(/.test(sourceOf(other)) &&
    !sourceOf(path).includes(`"${posix.basename(other)}"`);
  const names = files.filter(isPart).map((other) => removeDownloadNumber(posix.basename(other)));
  return [...new Set(names)].filter((name) => /^\w[\w.-]*$/.test(name));
}

/** The file must have the name of its public class. Outside a package, `javac` finds the other files by itself. */
function javaCommands(path: string, contents: Contents): Commands {
  const source = contents.sourceOf(path).replaceAll(/\/\*.*?\*\/|\/\/[^\n]*/gs, '');
  const beforeMain = source.slice(0, source.search(/\bvoid\s+main\s*\(/));
  const classes = [...beforeMain.matchAll(/^ ?(?:\w+ +)*class +(\w+)/gm)].map(([, name]) => name);
  const publicClass = /^\s*public +(?:final +)?class +(\w+)/m.exec(source)?.[1];
  const main = classes.at(-1) ?? publicClass ?? 'Main';
  const packageName = /^\s*package +([\w.]+)\s*;/m.exec(source)?.[1];
  const files = [`${publicClass ?? main}.java`, ...(packageName === undefined ? [] : listParts(path, contents))];
  return {
    build: `javac -encoding UTF-8 -d . ${[...new Set(files)].join(' ')}`,
    command: ['java', packageName === undefined ? main : `${packageName}.${main}`],
  };
}

function commandsFor(path: string, contents: Contents, { programs }: TaskNames): Commands {
  const extension = extensionOf(path, contents);
  const name = programs.find((each) => each.endsWith(extension)) ?? stemOf(programs.at(-1) ?? '') + extension;
  if (isJava(path)) return javaCommands(path, contents);
  const interpreter = findInterpreter(name);
  if (interpreter !== undefined) return { command: [interpreter, name] };
  // Older compilers only warn of an undeclared function.
  const files = [...new Set([name, ...listParts(path, contents)])].join(' ');
  return { build: `gcc -fpermissive -pthread -o program ${files} -lm`, command: ['./program'] };
}

/** Returns the files whose names and contents fit the task best. */
function findBest(sources: readonly string[], contents: Contents, task: TaskNames): readonly string[] {
  const { saved, sourceOf, isSkeleton } = contents;
  const [wanted = task.assignment] = task.programs;
  const written = sources.filter((path) => !isSkeleton(path));
  const forTask = written.filter(
    (path) => !saved.others.includes(path) && !isNamedAfterAnotherTask(path, wanted, task.assignment),
  );
  const programs = forTask.filter((path) => looksLikeProgram(sourceOf(path)));
  const names = [task.assignment, ...task.programs.map(stemOf)].map((stem) => `${stem}.*`);
  const isNamed = (path: string): boolean => names.some((name) => isNamedAs(path, name));
  const choices = [
    written.filter((path) => saved.own.includes(path)),
    programs.filter(isNamed),
    programs.filter((path) => isNamedAfterTask(path, wanted, task.assignment)),
    programs.filter((path) => importsLibrary(sourceOf(path)) || /\bstep\b/.test(sourceOf(path))),
    forTask.filter(isNamed),
    sources.filter(isSkeleton).slice(0, 1),
    programs,
    // Java's commands name the file itself, so nothing would later doubt another task's program.
    written.filter(
      (path) =>
        looksLikeProgram(sourceOf(path)) && !(isJava(path) && seemsForAnotherTask(path, wanted, task.assignment)),
    ),
    written.filter((path) => !isJava(path)),
  ];
  return choices.find(({ length }) => length > 0) ?? [];
}

export function chooseCommands(contents: Contents, task: TaskNames): CommandChoice {
  const { files, saved } = contents;
  const all = [...new Set([...saved.own, ...files])];
  const sources = all.filter((path) => !isLibrary(path) && extensions.test(extensionOf(path, contents)));
  const best = findBest(sources, contents, task);
  const found = best.map((path) => commandsFor(path, contents, task));
  const [first, ...others] = new Map(found.map((commands) => [JSON.stringify(commands), commands])).values();
  if (first === undefined)
    return {
      problem: 'there is no program for this task in Python, JavaScript, Java or C',
      remarks: describeFiles(files),
    };
  if (others.length === 0 || best.every((path) => saved.own.includes(path))) return { commands: [first, ...others] };
  return { problem: `several files could be the program: ${formatNames(best, 10)}`, remarks: [] };
}
