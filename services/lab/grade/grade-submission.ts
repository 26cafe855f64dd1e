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
import { maxSourceBytes } from './by-name.ts';
import { resolveOuterPaths } from './commands.ts';
import { copySubmission } from './copy.ts';
import { type Attempt, chooseBest, type Ending } from './decision.ts';
import type { FileEntry } from './entries.ts';
import { isDocument, isOtherArchive, isZipName } from './file-names.ts';
import { type Arranged, findProgram } from './find-program.ts';
import type { Submission } from './platforms.ts';
import { describeVersions, findOlderPythonError, type OlderPythonError } from './python-version.ts';
import type { Grade } from './scores.ts';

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
): Promise<Grade & Ending> {
  const first = await gradeCandidate(submission, 0, plan, program, options);
  const { candidates } = first;
  if (candidates.length <= 1) return first;
  const attempts = [first];
  while (attempts.length < candidates.length && !options.interrupted.aborted)
    attempts.push(await gradeCandidate(submission, attempts.length, plan, program, options));
  return chooseBest(attempts, candidates);
}

async function gradeCandidate(
  submission: Submission,
  index: number,
  plan: CheckPlan,
  program: Program,
  options: GradeOptions,
): Promise<Attempt> {
  const { jobs, timeLimitMs, interrupted, looseFiles, skeletons, onProgress } = options;
  const signal = AbortSignal.any([interrupted, AbortSignal.timeout(timeLimitMs)]);
  const timedOut: Ending = { outcome: 'timed-out', stopReason: describeTimeLimit(timeLimitMs) };
  const remarks = [...submission.remarks];
  let results = initialResults(plan);
  let build: BuildResult | undefined;
  let arranged: Arranged | undefined;
  let olderPython: OlderPythonError | undefined;

  async function check(root: string): Promise<Ending> {
    mkdirSync(root);
    await copySubmission({ list: () => looseFiles.filter(canBeShared) }, dirname(root), signal);
    const copy = await copySubmission(submission, root, signal);
    remarks.push(...copy.remarks);
    if (signal.aborted) return timedOut;
    const found = findProgram(root, copy.files, program, skeletons, plan.assignment.name, index);
    remarks.push(...found.remarks);
    if ('problem' in found) return { outcome: 'not-started', stopReason: formatStartFailure(found.problem) };
    arranged = found;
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
  const { score, maxScore } = scoreOf(results);
  const doubt = score < maxScore ? (submission.doubt ?? arranged?.doubt) : undefined;
  if (doubt !== undefined) remarks.push(doubt);
  const versions = olderPython && describeVersions(olderPython.version);
  if (versions !== undefined) remarks.push(versions);
  const versionDoubt =
    olderPython?.mayBeVersion && score < maxScore ? `its error may come from the version: ${versions}` : undefined;
  // The cause may be on the lecturer's side, such as a missing module.
  const failsAtStart = score === 0 && results.some(({ startOutput }) => startOutput !== undefined);
  return {
    whyNoMark: doubt ?? versionDoubt ?? ending.stopReason ?? (failsAtStart ? 'the program could not start' : undefined),
    hasRun: ending.outcome !== 'not-started' && !failsAtStart && !arranged?.needsOtherCommand,
    candidates: arranged?.candidates ?? [],
    mayBeForOtherTask: arranged?.doubt !== undefined,
    olderPython,
    submission: submission.name,
    results,
    remarks,
    ...(build !== undefined && { buildOutput: build.output }),
    ...ending,
  };
}
