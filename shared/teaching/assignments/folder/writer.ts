/** Writes the files of an assignment folder. */
import { Document, visit } from 'yaml';
import { parseSource } from '../../../scenarios/file/source.ts';
import { foldKey } from '../../../scenarios/file/values.ts';
import { formatExact } from '../../../scenarios/text.ts';
import type { Requirement } from '../types.ts';
import { hasCommonRules, hiddenRulesKey, mainFileName } from './fields.ts';
import { type FolderFiles, type FolderResult, readAssignmentFolder } from './reader.ts';

export function formatAssignmentFile(value: object): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, { key, value: field }) {
      if (['skeletons', 'check'].includes(`${key}`)) Object.assign(field as object, { flow: true });
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

const toField = (rule: Requirement): unknown =>
  typeof rule === 'string' ? rule : { ...rule, after: formatExact(rule.after) };

/**
 * The folder without its hidden stages, and without the files that only they name. It keeps their rules. The main file
 * is written again, because a comment or a YAML anchor could give a hidden stage away. The folder must have no mistake.
 * Throws if the copy is beyond the limits of a folder.
 */
export function studentsCopyOf(files: FolderFiles): ReadonlyMap<string, string> {
  const whole = readAssignmentFolder(files);
  if (!whole.ok) throw new Error(whole.error);
  const source = parseSource(whole.files.get(mainFileName) ?? '', mainFileName, 'assignment');
  const fields = Object.entries(source.ok ? (source.value as object) : {}).map(([key, value]): [string, unknown] => [
    key,
    foldKey(key) === 'stages' ? (value as unknown[]).filter((_, i) => !whole.assignment.stages[i]?.isHidden) : value,
  ]);
  const hiddenRules = hasCommonRules(whole.version) ? whole.assignment.hiddenRules.map(toField) : [];
  const value = {
    ...Object.fromEntries(fields.filter(([key]) => foldKey(key) !== foldKey(hiddenRulesKey))),
    ...(hiddenRules.length > 0 && { [hiddenRulesKey]: hiddenRules }),
  };
  const read = (text: string): FolderResult => readAssignmentFolder(new Map([...whole.files, [mainFileName, text]]));
  const expanded = read(formatAssignmentFile(value));
  // Without its aliases, the file may be too large. The library gives the anchors new names.
  const copy = expanded.ok ? expanded : read(new Document(value).toString({ lineWidth: 0, indentSeq: false }));
  if (!copy.ok)
    throw new Error(`The students' copy cannot be written. Move long scenarios to files of their own.\n${copy.error}`);
  return copy.files;
}
