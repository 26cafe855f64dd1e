/** Checks one submission in a temporary copy, so that neither its build nor its program changes the original. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { reasonOf } from '../../common/cli/failure.ts';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import { withTemporaryFolder } from '../../common/user-files/temporary-folder.ts';
import { describeTimeLimit, type Program } from '../check/options.ts';
import { type CheckPlan, initialResults, type StageResult, scoreOf } from '../check/stages.ts';
import { startTimeLimit } from '../check/time-limit.ts';
import { arrangeCopy, type NextProgram } from '../find-program/arrange.ts';
import { maxPrograms } from '../find-program/candidates.ts';
import { commandInOtherLanguage, resolveOuterPaths } from '../find-program/commands.ts';
import type { Listing } from '../find-program/source-files.ts';
import { maxSourceBytes } from '../submissions/by-name.ts';
import { type Copy, copySubmission } from '../submissions/copy.ts';
import type { FileEntry } from '../submissions/entries.ts';
import { isArchive, isDocument, isLibrary, simplifyName } from '../submissions/file-names.ts';
import type { Submission } from '../submissions/platforms.ts';
import { type Checker, failedBuild, type Update } from './check-copy.ts';
import { CannotIsolate } from './container/engine.ts';
import { type Attempt, type Comparisons, decide, isFull } from './decision.ts';
import { describeError, isStudentsError, readSources, type Sources } from './errors.ts';
import type { Grade } from './scores.ts';

export interface CopyOptions {
  /** Whether a program may use the lecturer's files. */
  readonly isTrusted: boolean;
  /** The files beside the submission. */
  readonly looseFiles: readonly FileEntry[];
}

export interface GradeOptions extends CopyOptions {
  readonly plan: CheckPlan;
  readonly program: Program;
  /** Whether Lockstep chose the program's commands. */
  readonly isOwnCommand: boolean;
  readonly checker: Checker;
  /** For each candidate, and for all alternatives together. */
  readonly timeLimitMs: number;
  readonly interrupted: AbortSignal;
  readonly skeletons: readonly string[];
  onProgress(text: string): void;
}

/** A class may share a file beside its submissions. But any file there except the library may be a submission too. */
const canBeShared = ({ name, bytes }: FileEntry, isTrusted: boolean): boolean =>
  bytes <= maxSourceBytes && (isTrusted ? !isArchive(name) && !isDocument(name) : isLibrary(name));

/** `root` has the submission, and `folder` also the shared files beside it. */
type PlacedCopy = Copy & Readonly<Record<'folder' | 'root', string>>;

export const withCopy = <Result>(
  submission: Submission,
  { looseFiles, isTrusted }: CopyOptions,
  signal: AbortSignal,
  use: (copy: PlacedCopy) => Promise<Result>,
): Promise<Result> =>
  withTemporaryFolder('grade', async (folder) => {
    const root = join(folder, submission.name);
    mkdirSync(root);
    await copySubmission({ list: () => looseFiles.filter((file) => canBeShared(file, isTrusted)) }, folder, signal);
    return use({ ...(await copySubmission(submission, root, signal)), folder, root });
  });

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
  const { plan, program, checker, isTrusted, timeLimitMs, interrupted, skeletons, onProgress } = options;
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
    const placeOf = ({ stage }: StageResult): number => plan.stages.findIndex(({ name }) => name === stage.name);
    const results = (found.results ?? attempt.results).toSorted((a, b) => placeOf(a) - placeOf(b));
    attempt = { ...attempt, ...(found.outcome === 'checked' && { stopReason: undefined }), ...found, results };
    if (progress !== undefined) onProgress(progress);
  }

  async function check({ folder, root, files, remarks }: PlacedCopy): Promise<void> {
    update({ remarks: [...submission.remarks, ...remarks] });
    if (signal.aborted) return;
    const found = arrangeCopy(root, files, program, skeletons, plan.assignment.name, next);
    listing = found.listing;
    update({ changes: found.remarks });
    if ('problem' in found) return update({ outcome: 'not-started', stopReason: formatStartFailure(found.problem) });
    const { command = program.command, cwd } = found;
    const original = isTrusted ? submission.folder : undefined;
    const commands = original !== undefined && {
      command: resolveOuterPaths(command, original),
      ...(program.build !== undefined && { build: resolveOuterPaths(program.build, original) }),
    };
    const sources = readSources(cwd);
    // A program can keep the input of a stage in a file. So nothing that a report shows runs after a hidden stage.
    const stages = plan.stages.toSorted((a, b) => Number(a.isHidden) - Number(b.isHidden));
    const job = { plan: { ...plan, stages }, program: { ...program, command, ...commands, cwd }, folder };
    await checker(job, signal, update);
    update(describeErrors(attempt, sources, options.isOwnCommand));
  }

  try {
    await withCopy(submission, options, signal, check);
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

function describeErrors(attempt: Attempt, sources: Sources, isOwnCommand: boolean): Partial<Attempt> {
  const { results, stopReason, buildOutput } = attempt;
  const step = stopReason === failedBuild ? 'build' : 'start';
  const output = step === 'build' ? buildOutput : results.find((each) => each.startOutput !== undefined)?.startOutput;
  if (output !== undefined && scoreOf(results).score === 0) {
    const isCertain = isStudentsError(step, output, sources, isOwnCommand);
    return { startError: { isCertain, description: describeError(output, sources) } };
  }
  return { results: results.map((each) => ({ ...each, crash: describeError(each.failure?.output ?? '', sources) })) };
}
