/**
 * The last step of grading: turns the results of the candidates into the score, the remarks and any doubt. A full score
 * is always certain. A lower one is certain only if no other file could have earned more.
 */
import { posix } from 'node:path';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import { scoreOf } from '../check/stages.ts';
import { adviseOnLanguage, describeFilesNotRun } from './advice.ts';
import { describeVersions } from './python-version.ts';
import type { Grade } from './scores.ts';
import type { Candidate, Listing } from './source-files.ts';

/** The check of one candidate. It has no `candidate` if none was found, or if the commands name no file. */
export interface Attempt extends Omit<Grade, 'whyNoMark' | 'hasRun'> {
  readonly candidate?: Candidate | undefined;
}

const pointsIn = ({ results }: Attempt): number => scoreOf(results).score;
const isFull = (attempt: Attempt): boolean => pointsIn(attempt) === scoreOf(attempt.results).maxScore;

/** The cause may be on the lecturer's side, such as a missing module. */
const failsAtStart = (attempt: Attempt): boolean =>
  pointsIn(attempt) === 0 && attempt.results.some(({ startOutput }) => startOutput !== undefined);

/** A program for another task earns no partial score. */
const counts = (attempt: Attempt): boolean => attempt.candidate?.task !== 'other' || isFull(attempt);

/** Of equal scores, the first counts. `platformDoubt` says why the export may have given the wrong files. */
export function decide(
  attempts: readonly [Attempt, ...Attempt[]],
  listing: Listing | undefined,
  platformDoubt?: string,
): Grade {
  const [best = discard(attempts[0], listing)] = attempts.filter(counts).toSorted((a, b) => pointsIn(b) - pointsIn(a));
  const doubt = isFull(best) ? undefined : (platformDoubt ?? (listing && findDoubtOfChoice(best, attempts, listing)));
  const { candidate: _, ...grade } = best;
  return {
    ...grade,
    remarks: [
      ...(attempts.length > 1 ? [`the best score counts: ${attempts.map(formatScore).join(', ')}`] : []),
      ...best.remarks,
      ...(doubt === undefined || best.remarks.includes(doubt) ? [] : [doubt]),
      ...(best.olderPython === undefined ? [] : [describeVersions(best.olderPython.version)]),
    ],
    whyNoMark: doubt ?? findDoubtOfRun(best),
    hasRun: best.outcome !== 'not-started' && !failsAtStart(best) && listing?.needsOtherCommand === undefined,
    olderPython: best.olderPython ?? (doubt === undefined ? undefined : attempts.find(findDoubtOfRun)?.olderPython),
  };
}

const formatScore = (attempt: Attempt): string =>
  `${attempt.candidate?.path} has ${pointsIn(attempt)}/${scoreOf(attempt.results).maxScore}${counts(attempt) ? '' : ' but was saved for another task'}`;

/** The result if the only candidate was saved for another task. */
function discard({ submission, results, remarks, candidate }: Attempt, listing: Listing | undefined): Attempt {
  const notRun = listing && describeFilesNotRun(listing, [listing.needsOtherCommand]);
  return {
    submission,
    results: results.map(({ stage, seeds }) => ({ stage, seeds, status: 'not-run' })),
    outcome: 'not-started',
    stopReason: formatStartFailure(`${candidate?.path} was saved for another task`),
    remarks: notRun === undefined ? remarks : [...remarks, notRun],
  };
}

/** Why this candidate may deserve another score. */
function findDoubtOfRun(attempt: Attempt): string | undefined {
  const { olderPython, stopReason } = attempt;
  if (olderPython?.mayBeVersion && !isFull(attempt))
    return `its error may come from the version: ${describeVersions(olderPython.version)}`;
  return stopReason ?? (failsAtStart(attempt) ? 'the program could not start' : undefined);
}

/** Why the best candidate may not be the student's program. */
function findDoubtOfChoice(best: Attempt, attempts: readonly Attempt[], listing: Listing): string | undefined {
  const { candidate } = best;
  const { wanted, others, needsOtherCommand } = listing;
  if (candidate === undefined) return undefined;
  const isElsewhere = others.some(({ path, reason }) => path === needsOtherCommand && reason === 'other-language');
  const notRun = describeFilesNotRun(listing, [needsOtherCommand]);
  if (notRun !== undefined) return notRun;
  if (needsOtherCommand !== undefined && isElsewhere) return adviseOnLanguage(needsOtherCommand);
  if (candidate.task === 'doubtful')
    return `${candidate.path} may be for another task. If it is not, rename it to ${posix.basename(wanted)}, and grade again`;
  if (findDoubtOfRun(best) !== undefined) return undefined;
  return attempts.map((other) => findDoubtOfRival(other, best)).find((doubt) => doubt !== undefined);
}

/** A student may have written the program under Lockstep's assignment of the same name, and not the lecturer's. */
function findDoubtOfRival(rival: Attempt, best: Attempt): string | undefined {
  const { candidate } = rival;
  if (candidate === undefined || (candidate.task !== 'own' && !candidate.hasWantedName)) return undefined;
  const reason =
    pointsIn(rival) > pointsIn(best)
      ? 'it was saved for another task. Keep only the program that counts, and grade again'
      : findDoubtOfRun(rival);
  return reason && `${candidate.path} may be the better program, but ${reason}`;
}
