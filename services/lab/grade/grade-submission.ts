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
import { type Arranged, arrangeCopy, type NextProgram } from './arrange.ts';
import { maxSourceBytes } from './by-name.ts';
import { maxPrograms } from './candidates.ts';
import { commandInOtherLanguage, resolveOuterPaths } from './commands.ts';
import { copySubmission } from './copy.ts';
import { type Attempt, type Comparisons, decide, isFull } from './decision.ts';
import type { FileEntry } from './entries.ts';
import { isArchive, isDocument, simplifyName } from './file-names.ts';
import type { Submission } from './platforms.ts';
import { findOlderPythonError, type OlderPythonError } from './python-version.ts';
import type { Grade } from './scores.ts';
import type { Listing } from './source-files.ts';

type Ending = Pick<Grade, 'outcome' | 'stopReason'>;

interface GradeOptions {
  readonly plan: CheckPlan;
  readonly program: Program;
  readonly jobs: number;
  /** For each candidate, and for all alternatives together. */
  readonly timeLimitMs: number;
  readonly interrupted: AbortSignal;
  /** The files beside the submission. */
  readonly looseFiles: readonly FileEntry[];
  readonly skeletons: readonly string[];
  onProgress(text: string): void;
}

/** A class may share a file beside its submissions, such as `../lockstep.mjs`. */
const canBeShared = ({ name, bytes }: FileEntry): boolean =>
  bytes <= maxSourceBytes && !isArchive(name) && !isDocument(name);

/**
 * Takes the best score of the candidates, and compares it with the alternatives. Never rejects: an error in one submission
 * ends only the check of that submission.
 */
export async function gradeSubmission(submission: Submission, options: GradeOptions): Promise<Grade> {
  const { attempt, listing } = await runProgram(submission, options);
  const [first, ...others] = listing?.candidates ?? [];
  const attempts: [Attempt, ...Attempt[]] = [{ ...attempt, candidate: first }];
  if (listing === undefined || first === undefined) return decide(attempts, new Map(), listing, submission.doubt);
  for (const candidate of others) {
    if (options.interrupted.aborted) break;
    const next = await runProgram(submission, options, { path: candidate.path, listing });
    attempts.push({ ...next.attempt, candidate });
  }
  const comparisons = attempts.some(isFull)
    ? new Map<string, Attempt>()
    : await runAlternatives(submission, options, listing);
  return decide(attempts, comparisons, listing, submission.doubt);
}

async function runAlternatives(submission: Submission, options: GradeOptions, listing: Listing): Promise<Comparisons> {
  const { program } = options;
  const plan = { ...options.plan, shrinks: false };
  const comparisons = new Map<string, Attempt>();
  const timeLimit = startTimeLimit(options.timeLimitMs);
  const interrupted = AbortSignal.any([options.interrupted, timeLimit.signal]);
  for (const { path, canRun, hasOtherLanguage } of listing.alternatives) {
    if (interrupted.aborted || listing.candidates.length + comparisons.size >= maxPrograms) break;
    const command = hasOtherLanguage ? commandInOtherLanguage(simplifyName(path), program) : program.command;
    if (!canRun || command === undefined || path === listing.needsOtherCommand) continue;
    const ownOptions = { ...options, plan, program: { ...program, command }, interrupted };
    const { attempt } = await runProgram(submission, ownOptions, { path, listing });
    comparisons.set(path, attempt);
  }
  timeLimit.cancel();
  return comparisons;
}

/** Each program gets a new copy, because the build or the program before it may have changed the files. */
async function runProgram(
  submission: Submission,
  options: GradeOptions,
  next?: NextProgram,
): Promise<{ readonly attempt: Attempt; readonly listing: Listing | undefined }> {
  const { plan, program, jobs, timeLimitMs, interrupted, looseFiles, skeletons, onProgress } = options;
  const timeLimit = startTimeLimit(timeLimitMs);
  const signal = AbortSignal.any([interrupted, timeLimit.signal]);
  const timedOut: Ending = { outcome: 'timed-out', stopReason: describeTimeLimit(timeLimitMs) };
  const remarks = [...submission.remarks];
  let results = initialResults(plan);
  let build: BuildResult | undefined;
  let found: Arranged | undefined;
  let olderPython: OlderPythonError | undefined;

  async function check(root: string): Promise<Ending> {
    mkdirSync(root);
    await copySubmission({ list: () => looseFiles.filter(canBeShared) }, dirname(root), signal);
    const copy = await copySubmission(submission, root, signal);
    remarks.push(...copy.remarks);
    if (signal.aborted) return timedOut;
    found = arrangeCopy(root, copy.files, program, skeletons, plan.assignment.name, next);
    if ('problem' in found) return { outcome: 'not-started', stopReason: formatStartFailure(found.problem) };
    const { folder } = submission;
    const { command = program.command } = found;
    const commands = folder !== undefined && {
      command: resolveOuterPaths(command, folder),
      ...(program.build !== undefined && { build: resolveOuterPaths(program.build, folder) }),
    };
    const inCopy = { ...program, command, ...commands, cwd: found.cwd };
    const hasFinished = await runCheck(plan, inCopy, {
      jobs,
      signal,
      onProgress,
      isCopy: true,
      onBuild: (result) => (build = result),
      onStage: (_, all) => (results = all),
    });
    const outputs = results.flatMap(({ failure }) => failure?.output ?? []);
    olderPython = findOlderPythonError(outputs, inCopy.command, inCopy);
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
    results,
    remarks,
    changes: found?.remarks ?? [],
    olderPython,
    ...(build !== undefined && { buildOutput: build.output }),
    ...ending,
  };
  return { attempt, listing: found?.listing };
}
