/** Finds what a lecturer has probably not meant. Earlier releases accepted all of it, so none of it is a mistake. */
import type { Source } from '../../../simulation/scenario/file/source.ts';
import { foldKey, isMapping, type Mistake, quote } from '../../../simulation/scenario/file/values.ts';
import { isFileName } from './fields.ts';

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
