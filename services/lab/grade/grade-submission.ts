/** Checks one submission in a temporary copy, so that neither its build nor its program changes the original. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import { describeTimeLimit, type Program } from '../check/options.ts';
import { type CheckPlan, initialResults } from '../check/stages.ts';
import { startTimeLimit } from '../check/time-limit.ts';
import { reasonOf } from '../failure.ts';
import { withTemporaryFolder } from '../temporary-folder.ts';
import { arrangeCopy, type NextProgram } from './arrange.ts';
import { maxSourceBytes } from './by-name.ts';
import { maxPrograms } from './candidates.ts';
import type { Checker, Update } from './check-copy.ts';
import { commandInOtherLanguage, resolveOuterPaths } from './commands.ts';
import { CannotIsolate } from './container/engine.ts';
import { copySubmission } from './copy.ts';
import { type Attempt, type Comparisons, decide, isFull } from './decision.ts';
import type { FileEntry } from './entries.ts';
import { isArchive, isDocument, isLibrary, simplifyName } from './file-names.ts';
import type { Submission } from './platforms.ts';
import type { Grade } from './scores.ts';
import type { Listing } from './source-files.ts';

interface GradeOptions {
  readonly plan: CheckPlan;
  readonly program: Program;
  readonly checker: Checker;
  /** Whether a program may use the lecturer's files. */
  readonly isTrusted: boolean;
  /** For each candidate, and for all alternatives together. */
  readonly timeLimitMs: number;
  readonly interrupted: AbortSignal;
  /** The files beside the submission. */
  readonly looseFiles: readonly FileEntry[];
  readonly skeletons: readonly string[];
  onProgress(text: string): void;
}

/** A class may share a file beside its submissions. But any file there except the library may be a submission too. */
const canBeShared = ({ name, bytes }: FileEntry, isTrusted: boolean): boolean =>
  bytes <= maxSourceBytes && (isTrusted ? !isArchive(name) && !isDocument(name) : isLibrary(name));

/**
 * Takes the best score of the candidates, and compares it with the alternatives. An error in one submission ends only
 * the check of that submission. Rejects only if no container can be started.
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
  const { plan, program, checker, isTrusted, timeLimitMs, interrupted, looseFiles, skeletons, onProgress } = options;
  const timeLimit = startTimeLimit(timeLimitMs);
  const signal = AbortSignal.any([interrupted, timeLimit.signal]);
  let listing: Listing | undefined;
  let attempt: Attempt = {
    submission: submission.name,
    results: initialResults(plan),
    remarks: submission.remarks,
    changes: [],
    // This stays unless the check reports another outcome.
    outcome: 'timed-out',
    stopReason: describeTimeLimit(timeLimitMs),
  };

  function update({ progress, ...found }: Update & Partial<Attempt>): void {
    attempt = { ...attempt, ...(found.outcome === 'checked' && { stopReason: undefined }), ...found };
    if (progress !== undefined) onProgress(progress);
  }

  async function check(folder: string): Promise<void> {
    const root = join(folder, submission.name);
    mkdirSync(root);
    await copySubmission({ list: () => looseFiles.filter((file) => canBeShared(file, isTrusted)) }, folder, signal);
    const copy = await copySubmission(submission, root, signal);
    update({ remarks: [...submission.remarks, ...copy.remarks] });
    if (signal.aborted) return;
    const found = arrangeCopy(root, copy.files, program, skeletons, plan.assignment.name, next);
    listing = found.listing;
    update({ changes: found.remarks });
    if ('problem' in found) return update({ outcome: 'not-started', stopReason: formatStartFailure(found.problem) });
    const { command = program.command, cwd } = found;
    const original = isTrusted ? submission.folder : undefined;
    const commands = original !== undefined && {
      command: resolveOuterPaths(command, original),
      ...(program.build !== undefined && { build: resolveOuterPaths(program.build, original) }),
    };
    await checker({ plan, program: { ...program, command, ...commands, cwd }, folder }, signal, update);
  }

  try {
    await withTemporaryFolder('grade', check);
  } catch (error) {
    if (error instanceof CannotIsolate) throw error;
    update({
      outcome: 'broke-off',
      stopReason: 'Lockstep failed',
      fullStopReason: `Lockstep failed: ${reasonOf(error)}`,
    });
  } finally {
    timeLimit.cancel();
  }
  return { attempt, listing };
}
