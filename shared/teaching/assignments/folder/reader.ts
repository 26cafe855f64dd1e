/**
 * Reads an assignment from the files of its folder, and reports each mistake with its file and line.
 * docs/reference/assignment-folders.md describes the format. The files are data: none names a command.
 */
import { foldName } from '../../../core/text/names.ts';
import { decodeText, hasStrayBytes, notUtf8 } from '../../../formats/text.ts';
import { assignmentFormat } from '../../../formats/version.ts';
import { parseSource, type Source } from '../../../scenarios/file/source.ts';
import { findVersionMistake, type Mistake, mistakesOf, type Path, withField } from '../../../scenarios/file/values.ts';
import { assignmentLimits, fileTooLarge } from '../limits.ts';
import { findHiddenRules } from '../requirements.ts';
import type { Assignment, Stage } from '../types.ts';
import {
  type AssignmentFields,
  assignmentFileSchema,
  hasCommonRules,
  hiddenRulesKey,
  isFileName,
  mainFileName,
  versionKey,
  withoutLeadingDot,
} from './fields.ts';
import { checkInvariants, type Folder, readStage } from './stage.ts';
import { findEmptyHidden, findUnstatedRules, findWarnings } from './warnings.ts';

/** A `Map` from the names of files to their text or their bytes will do. `refused` says why a file that exists is not read. */
export interface FolderFiles {
  get(name: string): string | Uint8Array | { readonly refused: string } | undefined;
}

export type FolderResult =
  /** `files` has only the files that the assignment names. Its main file is called `assignment.yaml` there. */
  | {
      readonly ok: true;
      readonly assignment: Assignment;
      /** The version of the format. */
      readonly version: number;
      readonly files: ReadonlyMap<string, string>;
      /** What is valid, but probably not meant, in the form of mistakes. */
      readonly warnings: readonly string[];
    }
  /** `error` lists the mistakes, one on each line. */
  | { readonly ok: false; readonly error: string };

/** `main` is the name of the YAML file. In messages, `prefix` comes before the name of each file. */
export function readAssignmentFolder(files: FolderFiles, main: string = mainFileName, prefix = ''): FolderResult {
  const used = new Map<string, string>();
  const withStrayBytes = new Set<string>();

  function load(name: string): string | { readonly refused: string } {
    const content = used.get(name) ?? files.get(name) ?? { refused: 'there is no such file in the folder' };
    if (content instanceof Uint8Array && hasStrayBytes(content)) withStrayBytes.add(name);
    const text = content instanceof Uint8Array ? decodeText(content) : content;
    if (typeof text !== 'string') return text;
    const { fileLength, totalLength } = assignmentLimits;
    if (text.length > fileLength) return fileTooLarge;
    if (name !== main && text.includes('\0')) return { refused: 'it is not a text file in UTF-8' };
    if (!used.has(name) && [...used.values()].reduce((total, { length }) => total + length, text.length) > totalLength)
      return { refused: `the folder is too large: its files may have up to ${totalLength} characters together` };
    used.set(name, text);
    return text;
  }

  const mainText = load(main);
  if (typeof mainText !== 'string') return { ok: false, error: `${prefix}${main}: ${mainText.refused}` };
  const source = parseSource(mainText, prefix + main, 'assignment', withStrayBytes.has(main));
  if (!source.ok) return source;
  const fields = readFields(source.value);
  if ('mistakes' in fields) return { ok: false, error: source.describe(fields.mistakes.map(withField)) };

  const mistakes: Mistake[] = [];
  /** The mistakes in scenario files. Several stages may share a file. */
  const otherErrors = new Set<string>();
  const report = (path: Path, message: string): undefined => void mistakes.push(withField({ path, message }));

  function readText(name: string, path: Path): string | undefined {
    if (name === main || name === mainFileName) return report(path, `found ${name}, expected the name of another file`);
    const text = load(name);
    return typeof text === 'string' ? text : report(path, `cannot read ${name}: ${text.refused}`);
  }

  /** Students read all of a task or a skeleton, even its comments. */
  function readHandout(name: string, path: Path): string | undefined {
    const text = readText(name, path);
    return withStrayBytes.has(name) ? report(path, `cannot read ${name}: ${notUtf8}`) : text;
  }

  const folder: Folder = {
    report,
    openScenario(scenario, path) {
      if (typeof scenario !== 'string')
        return {
          value: scenario,
          report: (found) => mistakes.push(...found.map((each) => ({ ...each, path: [...path, ...each.path] }))),
        };
      const text = readText(scenario, path);
      const file: Source | { ok: false; error: string } | undefined =
        text === undefined ? undefined : parseSource(text, prefix + scenario, 'scenario', withStrayBytes.has(scenario));
      if (file?.ok === false) otherErrors.add(file.error);
      if (!file?.ok) return undefined;
      return { value: file.value, report: (found) => found.length > 0 && otherErrors.add(file.describe(found)) };
    },
  };

  const { name, workload, winner, task } = fields;
  if (winner !== undefined && workload !== 'election')
    report(['winner'], `found a winner for the workload ${workload}, expected one only for election`);
  for (const key of ['check', hiddenRulesKey] as const)
    if (fields[key] !== undefined && !hasCommonRules(fields[versionKey]))
      report([key], `outside a stage, this key needs "${versionKey}: ${assignmentFormat.version}"`);
  checkInvariants(fields.check ?? [], workload, winner ?? 'any', report);
  const parts = {
    name,
    description: fields.description ?? `The assignment ${name}.`,
    workload,
    winner,
    task: task !== undefined && isFileName(task) ? readHandout(withoutLeadingDot(task), ['task']) : task,
    skeletons: fields.skeletons.flatMap((file, i) => {
      const path = ['skeletons', i];
      const extension = file.slice(file.lastIndexOf('.'));
      const baseName = file.slice(file.lastIndexOf('/') + 1);
      if (fields.skeletons.slice(0, i).some((other) => other.endsWith(extension)))
        return report(path, `found a second ${extension} file, expected at most one for each language`) ?? [];
      if (/^lockstep\./i.test(baseName))
        return report(path, `found ${baseName}, which is the name of the library: choose another name`) ?? [];
      const text = readHandout(file, path);
      return text === undefined ? [] : [{ name: baseName, text }];
    }),
    stages: readStages(fields, folder),
  };
  const errors = [...(mistakes.length > 0 ? [source.describe(mistakes)] : []), ...otherErrors];
  if (errors.length > 0) return { ok: false, error: errors.join('\n') };
  used.delete(main);
  const assignment = { ...parts, hiddenRules: findHiddenRules(parts.stages, fields[hiddenRulesKey] ?? []) };
  const warnings = [...findWarnings(source, task, assignment.task), ...findUnstatedRules(fields, assignment)].map(
    (each) => source.describe([withField(each)]),
  );
  return {
    ok: true,
    assignment,
    version: fields[versionKey],
    files: new Map([[mainFileName, mainText], ...used]),
    warnings,
  };
}

function readFields(value: unknown): AssignmentFields | { readonly mistakes: readonly Mistake[] } {
  const versionMistake = findVersionMistake(value, assignmentFormat);
  if (versionMistake !== undefined) return { mistakes: [versionMistake] };
  const { data, error } = assignmentFileSchema.safeParse(value);
  if (data === undefined) return { mistakes: mistakesOf(error) };
  const { length } = data.stages;
  if (length === 0 || length > assignmentLimits.stages)
    return {
      mistakes: [{ path: ['stages'], message: `found ${length} stages, expected 1 to ${assignmentLimits.stages}` }],
    };
  // Other keys without a value count as absent, but that would hand the stage to the students.
  const hidden = findEmptyHidden(value);
  return { ...data, stages: data.stages.map((stage, i) => (hidden.includes(i) ? { ...stage, hidden: true } : stage)) };
}

/** The other columns of the scores, and the names that reports give to hidden stages. */
const reservedName = /^(?:submission|score|max-score|first-seed|note|hidden-\d+)$/;

function readStages(fields: AssignmentFields, folder: Folder): readonly Stage[] {
  const names = new Set<string>();
  if (fields.stages.every(({ hidden }) => hidden))
    folder.report(['stages'], 'found only hidden stages, expected at least one that students can check');
  return fields.stages.flatMap((stageFields, i) => {
    const stage = readStage(stageFields, fields, ['stages', i], folder);
    if (stage === undefined) return [];
    const name = foldName(stage.name);
    const path = ['stages', i, 'name'];
    if (names.has(name)) folder.report(path, `found a second stage ${stage.name}, expected each name once`);
    if (reservedName.test(name))
      folder.report(path, `found ${stage.name}, which the reports use for something else: choose another name`);
    names.add(name);
    return [stage];
  });
}
