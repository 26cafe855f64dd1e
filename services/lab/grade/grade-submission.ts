/** Checks one submission in a temporary copy, so that neither its build nor its program changes the original. */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import type { BuildResult } from '../check/build.ts';
import { describeTimeLimit, type Program } from '../check/options.ts';
import { runCheck } from '../check/run-check.ts';
import { type CheckPlan, initialResults, scoreOf } from '../check/stages.ts';
import { reasonOf, StartFailure } from '../failure.ts';
import { withTemporaryFolder } from '../temporary-folder.ts';
import { copySubmission } from './copy.ts';
import type { FileEntry } from './entries.ts';
import { isDocument, isOtherArchive, isZipName } from './file-names.ts';
import { findProgram, maxSourceBytes, resolveOuterPaths } from './find-program.ts';
import type { Submission } from './platforms.ts';
import type { GradedAssignment } from './saved-work.ts';
import type { Grade } from './scores.ts';

interface GradeOptions {
  readonly jobs: number;
  readonly timeLimitMs: number;
  readonly interrupted: AbortSignal;
  /** The files beside the submission. */
  readonly looseFiles: readonly FileEntry[];
  readonly skeletons: readonly string[];
  readonly assignment: GradedAssignment;
  onProgress(text: string): void;
}

interface Ending {
  /** `broke-off` is a failure of Lockstep or of the machine, and not of the submission. */
  readonly outcome: 'checked' | 'timed-out' | 'not-started' | 'broke-off';
  readonly stopReason: string | undefined;
}

/** A class may share a file beside its submissions, such as `../lockstep.mjs`. */
const canBeShared = ({ name, bytes }: FileEntry): boolean =>
  bytes <= maxSourceBytes && !isZipName(name) && !isOtherArchive(name) && !isDocument(name);

/** Never rejects: an error in one submission ends only the check of that submission. */
export async function gradeSubmission(
  submission: Submission,
  plan: CheckPlan,
  program: Program,
  options: GradeOptions,
): Promise<Grade & Ending> {
  const { jobs, timeLimitMs, interrupted, looseFiles, skeletons, assignment, onProgress } = options;
  const signal = AbortSignal.any([interrupted, AbortSignal.timeout(timeLimitMs)]);
  const timedOut: Ending = { outcome: 'timed-out', stopReason: describeTimeLimit(timeLimitMs) };
  const remarks = [...submission.remarks];
  let results = initialResults(plan);
  let build: BuildResult | undefined;
  let programDoubt: string | undefined;

  async function check(root: string): Promise<Ending> {
    mkdirSync(root);
    await copySubmission({ list: () => looseFiles.filter(canBeShared) }, dirname(root), signal);
    const copy = await copySubmission(submission, root, signal);
    remarks.push(...copy.remarks);
    if (signal.aborted) return timedOut;
    const found = findProgram(root, copy.files, program, skeletons, assignment);
    remarks.push(...found.remarks);
    if ('problem' in found) return { outcome: 'not-started', stopReason: formatStartFailure(found.problem) };
    programDoubt = found.doubt;
    const { folder } = submission;
    const commands = folder !== undefined && {
      command: resolveOuterPaths(program.command, folder),
      ...(program.build !== undefined && { build: resolveOuterPaths(program.build, folder) }),
    };
    const hasFinished = await runCheck(
      plan,
      { ...program, ...commands, cwd: found.cwd },
      {
        jobs,
        signal,
        onProgress,
        isCopy: true,
        onBuild: (result) => (build = result),
        onStage: (_, all) => (results = all),
      },
    );
    if (hasFinished) return { outcome: 'checked', stopReason: undefined };
    return build?.problem === undefined ? timedOut : { outcome: 'not-started', stopReason: build.problem };
  }

  const ending = await withTemporaryFolder('grade', (parent) => check(join(parent, submission.name))).catch(
    (error: unknown): Ending => {
      const reason = reasonOf(error);
      return error instanceof StartFailure
        ? { outcome: 'not-started', stopReason: reason }
        : { outcome: 'broke-off', stopReason: `Lockstep failed: ${reason}` };
    },
  );
  const { score, maxScore } = scoreOf(results);
  const doubt = score < maxScore ? (submission.doubt ?? programDoubt) : undefined;
  if (doubt !== undefined) remarks.push(doubt);
  // The cause may be on the lecturer's side, such as a missing module.
  const failsAtStart = score === 0 && results.some(({ startOutput }) => startOutput !== undefined);
  return {
    whyNoMark: doubt ?? ending.stopReason ?? (failsAtStart ? 'the program could not start' : undefined),
    hasRun: ending.outcome !== 'not-started' && !failsAtStart,
    submission: submission.name,
    results,
    remarks,
    ...(build !== undefined && { buildOutput: build.output }),
    ...ending,
  };
}
