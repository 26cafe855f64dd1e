/** Reads a submission before any program runs. */
import { createHash } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import { relative } from 'node:path';
import { reasonOf } from '../../common/cli/failure.ts';
import { readContents } from '../find-program/arrange.ts';
import type { Commands } from '../find-program/commands.ts';
import { type CommandChoice, chooseCommands, type TaskNames } from '../find-program/own-language.ts';
import type { Submission } from '../submissions/platforms.ts';
import { walk } from '../submissions/walk.ts';
import { type CopyOptions, withCopy } from './grade-submission.ts';

/** `digest` changes with the submission. `failure` is one of Lockstep or of the machine. */
export type Survey = ({ readonly digest: string } & CommandChoice) | { readonly failure: string };

interface SurveyOptions extends CopyOptions {
  /** The lecturer's. */
  readonly commands: Commands | undefined;
  readonly task: TaskNames;
  readonly skeletons: readonly string[];
  readonly interrupted: AbortSignal;
}

function digestOf({ name, remarks, doubt }: Submission, folder: string): string {
  const hash = createHash('sha256').update(JSON.stringify([name, remarks, doubt]));
  for (const [path, entry] of [...walk(folder)].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    const content = entry.isFile() ? readFileSync(path) : entry.isSymbolicLink() ? readlinkSync(path) : '';
    hash.update(JSON.stringify([relative(folder, path), content.length])).update(content);
  }
  return hash.digest('hex');
}

export async function surveySubmission(submission: Submission, options: SurveyOptions): Promise<Survey> {
  const { commands, task, skeletons, interrupted } = options;
  try {
    return await withCopy(submission, options, interrupted, async ({ folder, root, files, remarks }) => {
      const digest = digestOf(submission, folder);
      if (commands !== undefined) return { digest, commands: [commands] };
      const choice = chooseCommands(readContents(root, files, skeletons, task.assignment), task);
      return 'problem' in choice
        ? { digest, ...choice, remarks: [...remarks, ...choice.remarks] }
        : { digest, ...choice };
    });
  } catch (error) {
    return { failure: reasonOf(error) };
  }
}
