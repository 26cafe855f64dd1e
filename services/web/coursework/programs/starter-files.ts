/** The assignments and files that `lockstep new` offers, built into the Code view. */
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { type Assignment, assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { builtInAssignment, libraryOf, programOf, type StarterFile, taskOf } from '../../../starter/kit.ts';
import type { Opened } from '../assignment/opened.ts';
import type { Language, Program } from '../program-runner/messages.ts';

const files = import.meta.glob<string>('../../../starter/{python/*.py,javascript/*.mjs,tasks/**/*.md,examples/**/*}', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const read = (path: string): string => files[`../../../starter/${path}`] as string;

export const packagedNames: readonly string[] = [...assignmentNames, ...exampleNames];

const alreadyOpened = new Map<string, Opened | undefined>();

/** Returns a built-in assignment or an example, if there is one of that name. It is the same object each time. */
export function openPackaged(name: string): Opened | undefined {
  if (!alreadyOpened.has(name)) alreadyOpened.set(name, readPackaged(name));
  return alreadyOpened.get(name);
}

function readPackaged(name: string): Opened | undefined {
  const builtIn = assignmentNames.find((each) => each === name);
  if (builtIn !== undefined) return { assignment: builtInAssignment(builtIn, read), key: name };
  if (!packagedNames.includes(name)) return undefined;
  const example = readAssignmentFolder({ get: (file) => read(`examples/${name}/${file}`) });
  if (!example.ok) throw new Error(example.error);
  return { assignment: example.assignment, key: name };
}

/** The skeleton and its library. */
export function starterProgram(assignment: Assignment, language: Language): Program {
  const { name, source } = libraryOf(language)[0] as StarterFile;
  const main = programOf(assignment, language, read);
  // The editor has only this line ending, so a skeleton with another would always count as changed.
  return {
    language,
    main: { ...main, text: main.text.replaceAll('\r\n', '\n') },
    library: { name, text: read(source) },
  };
}

/** The task, as Markdown. */
export const starterTask = (assignment: Assignment, language: Language): string => taskOf(assignment, language, read);
