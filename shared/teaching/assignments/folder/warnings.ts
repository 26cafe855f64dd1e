/** Finds what a lecturer has probably not meant. Earlier releases accepted all of it, so none of it is a mistake. */
import type { Source } from '../../../scenarios/file/source.ts';
import { foldKey, isMapping, type Mistake, quote } from '../../../scenarios/file/values.ts';
import { invariantOfRequirement } from '../requirements.ts';
import type { Assignment } from '../types.ts';
import { type AssignmentFields, hasCommonRules, isFileName, versionKey } from './fields.ts';

const fieldOf = (value: unknown, key: string): unknown =>
  Object.entries(isMapping(value) ? value : {}).find(([typed]) => foldKey(typed) === key)?.[1];

/** Returns the indexes of the stages that have the key `hidden` without a value. */
export function findEmptyHidden(value: unknown): readonly number[] {
  const stages = fieldOf(value, 'stages');
  return Array.isArray(stages) ? stages.flatMap((stage, i) => (fieldOf(stage, 'hidden') === null ? [i] : [])) : [];
}

/** `typed` is the value of `task`, and `task` is the text of the instructions. */
export function findWarnings({ value, text }: Source, typed = '', task = ''): readonly Mistake[] {
  const warnings: Mistake[] = findEmptyHidden(value).map((i) => ({
    path: ['stages', i, 'hidden'],
    message: 'found no value, so the stage is hidden. Write true or false',
  }));
  if (!isFileName(typed) && /^.*\.(?:txt|pdf|docx?|odt|rtf|tex|html)$/i.test(typed.trim()))
    warnings.push({
      path: ['task'],
      message: `students get only the words ${quote(typed)}, and no file. For a file, save it as text with a name such as task.md`,
    });
  for (const [, key = '', comment = ''] of text.matchAll(/^(task|description): +[^\s'"|>#].*? (#[^\s#].*)/gm))
    if (key !== 'task' || !isFileName(typed))
      warnings.push({
        path: [key],
        message: `${quote(comment)} is a comment in YAML. To keep it, put the text in quotes`,
      });
  const [, picture] = /!\[[^\]\n]{0,200}\]\((?!https?:|data:)([^)\n]{1,200})\)/.exec(task) ?? [];
  if (picture !== undefined)
    warnings.push({
      path: ['task'],
      message: `students do not get the picture ${quote(picture)}. Put it on the web, and give its URL`,
    });
  return warnings;
}

/** The students' copy of an earlier version must not change, because the keys of their drafts depend on it. */
export function findUnstatedRules(
  fields: AssignmentFields,
  { hiddenRules, task = '' }: Assignment,
): readonly Mistake[] {
  const version = fields[versionKey];
  const names = [...new Set(hiddenRules.map(invariantOfRequirement))].filter((name) => !task.includes(name));
  if (hasCommonRules(version) || names.length === 0) return [];
  const message = `in version ${version}, the students' copy does not say that a hidden stage checks ${names.join(', ')}. Name and explain each in your task, or use version 4, which can change marks`;
  return [{ path: [versionKey], message }];
}
