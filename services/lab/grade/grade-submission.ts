/** Checks one submission in a temporary copy, so that neither its build nor its program changes the original. */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import type { BuildResult } from '../check/build.ts';
import { describeTimeLimit, type Program } from '../check/options.ts';
import { runCheck } from '../check/run-check.ts';
import { type CheckPlan, initialResults } from '../check/stages.ts';
import { startTimeLimit } from '../check/time-limit.ts';
import { reasonOf, StartFailure } from '../failure.ts';
import { withTemporaryFolder } from '../temporary-folder.ts';
import { arrangeCopy } from './arrange.ts';
import { maxSourceBytes } from './by-name.ts';
import { resolveOuterPaths } from './commands.ts';
import { copySubmission } from './copy.ts';
import { type Attempt, decide } from './decision.ts';
import type { FileEntry } from './entries.ts';
import { isDocument, isOtherArchive, isZipName } from './file-names.ts';
import type { Submission } from './platforms.ts';
import { findOlderPythonError, type OlderPythonError } from './python-version.ts';
import type { Grade } from './scores.ts';
import type { Listing } from './source-files.ts';

type Ending = Pick<Grade, 'outcome' | 'stopReason'>;

interface GradeOptions {
  readonly jobs: number;
  /** For each candidate. */
  readonly timeLimitMs: number;
  readonly interrupted: AbortSignal;
  /** The files beside the submission. */
  readonly looseFiles: readonly FileEntry[];
  readonly skeletons: readonly string[];
  onProgress(text: string): void;
}

/** A class may share a file beside its submissions, such as `../lockstep.mjs`. */
const canBeShared = ({ name, bytes }: FileEntry): boolean =>
  bytes <= maxSourceBytes && !isZipName(name) && !isOtherArchive(name) && !isDocument(name);

/**
 * Checks each file that may be the program, and takes the best score. Never rejects: an error in one submission ends only
 * the check of that submission.
 */
export async function gradeSubmission(
  submission: Submission,
  plan: CheckPlan,
  program: Program,
  options: GradeOptions,
): Promise<Grade> {
  const { attempt, listing } = await runCandidate(submission, 0, plan, program, options);
  const attempts: [Attempt, ...Attempt[]] = [attempt];
  while (attempts.length < (listing?.candidates.length ?? 0) && !options.interrupted.aborted) {
    const next = await runCandidate(submission, attempts.length, plan, program, options);
    // A run that has broken off may have no listing of its own.
    attempts.push({ ...next.attempt, candidate: listing?.candidates[attempts.length] });
  }
  return decide(attempts, listing, submission.doubt);
}

async function runCandidate(
  submission: Submission,
  index: number,
  plan: CheckPlan,
  program: Program,
  options: GradeOptions,
): Promise<{ readonly attempt: Attempt; readonly listing: Listing | undefined }> {
  const { jobs, timeLimitMs, interrupted, looseFiles, skeletons, onProgress } = options;
  const timeLimit = startTimeLimit(timeLimitMs);
  const signal = AbortSignal.any([interrupted, timeLimit.signal]);
  const timedOut: Ending = { outcome: 'timed-out', stopReason: describeTimeLimit(timeLimitMs) };
  const remarks = [...submission.remarks];
  let results = initialResults(plan);
  let build: BuildResult | undefined;
  let listing: Listing | undefined;
  let olderPython: OlderPythonError | undefined;

  async function check(root: string): Promise<Ending> {
    mkdirSync(root);
    await copySubmission({ list: () => looseFiles.filter(canBeShared) }, dirname(root), signal);
    const copy = await copySubmission(submission, root, signal);
    remarks.push(...copy.remarks);
    if (signal.aborted) return timedOut;
    const found = arrangeCopy(root, copy.files, program, skeletons, plan.assignment.name, index);
    remarks.push(...found.remarks);
    listing = found.listing;
    if ('problem' in found) return { outcome: 'not-started', stopReason: formatStartFailure(found.problem) };
    const { folder } = submission;
    const commands = folder !== undefined && {
      command: resolveOuterPaths(program.command, folder),
      ...(program.build !== undefined && { build: resolveOuterPaths(program.build, folder) }),
    };
    const inCopy = { ...program, ...commands, cwd: found.cwd };
    const hasFinished = await runCheck(plan, inCopy, {
      jobs,
      signal,
      onProgress,
      isCopy: true,
      onBuild: (result) => (build = result),
      onStage: (_, all) => (results = all),
    });
    const outputs = results.flatMap(({ failure }) => failure?.output ?? []);
    olderPython = findOlderPythonError(outputs, inCopy.command, inCopy.cwd);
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
  timeLimit.cancel();
  const attempt = {
    submission: submission.name,
    candidate: listing?.candidates[index],
    results,
    remarks,
    olderPython,
    ...(build !== undefined && { buildOutput: build.output }),
    ...ending,
  };
  return { attempt, listing };
}
