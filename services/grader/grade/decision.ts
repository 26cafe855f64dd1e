/**
 * The last step of grading: turns the results of the programs into the score, the remarks and any doubt. A full score is
 * always certain. A doubt about a lower one needs evidence of a better program.
 */
import { posix } from 'node:path';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import { scoreOf } from '../check/stages.ts';
import { adviseOnLanguage, askToChoose, describeRest, describeUnchecked, formatPaths } from '../find-program/advice.ts';
import type { Alternative, Candidate, Listing } from '../find-program/source-files.ts';
import { isUnread } from '../submissions/file-names.ts';
import { lacksPackage } from './errors.ts';
import type { Grade } from './scores.ts';

/** The check of one program. */
export interface Attempt extends Omit<Grade, 'whyNoMark' | 'isOwnScore'> {
  /** There is none for an alternative, if none was found, or if the commands name no file. */
  readonly candidate?: Candidate | undefined;
  /** The remarks on how the copy was arranged for this program. */
  readonly changes: readonly string[];
}

/** The checks of the alternatives, by their paths. */
export type Comparisons = ReadonlyMap<string, Attempt>;

const pointsIn = ({ results }: Attempt): number => scoreOf(results).score;
export const isFull = (attempt: Attempt): boolean => pointsIn(attempt) === scoreOf(attempt.results).maxScore;

/** A program for another task earns no partial score. */
const counts = (attempt: Attempt): boolean => attempt.candidate?.task !== 'other' || isFull(attempt);

/** Of equal scores, the first counts. `platformDoubt` says why the export may have given the wrong files. */
export function decide(
  attempts: readonly [Attempt, ...Attempt[]],
  comparisons: Comparisons,
  listing: Listing | undefined,
  platformDoubt?: string,
): Grade {
  const [best = discard(attempts[0], listing)] = attempts.filter(counts).toSorted((a, b) => pointsIn(b) - pointsIn(a));
  const { candidate, changes, ...grade } = best;
  const { alternatives = [], needsOtherCommand } = listing ?? {};
  const rest =
    isFull(best) || candidate === undefined ? [] : alternatives.filter(({ path }) => path !== needsOtherCommand);
  const evidence = weighAlternatives(rest, comparisons, best);
  const doubt = isFull(best)
    ? undefined
    : (platformDoubt ?? evidence.doubt ?? (listing && findDoubtOfChoice(best, attempts, listing)));
  return {
    ...grade,
    remarks: [
      ...(attempts.length > 1 ? [`the best score counts: ${attempts.map(formatCandidate).join(', ')}`] : []),
      ...best.remarks,
      ...changes,
      ...evidence.remarks,
      ...(doubt === undefined || changes.includes(doubt) ? [] : [doubt]),
    ],
    whyNoMark: doubt ?? findDoubtOfRun(best),
    isOwnScore: isFull(best) || (candidate?.task !== 'doubtful' && !(listing && findOwnElsewhere(listing))),
  };
}

const formatScore = (attempt: Attempt): string => `${pointsIn(attempt)}/${scoreOf(attempt.results).maxScore}`;

const formatCandidate = (attempt: Attempt): string =>
  `${attempt.candidate?.path} has ${formatScore(attempt)}${counts(attempt) ? '' : ' but was saved for another task'}`;

/** The result if the only candidate was saved for another task. */
function discard({ submission, results, remarks, candidate }: Attempt, listing: Listing | undefined): Attempt {
  return {
    submission,
    results: results.map(({ stage, seeds }) => ({ stage, seeds, status: 'not-run' })),
    outcome: 'not-started',
    stopReason: formatStartFailure(`${candidate?.path} was saved for another task`),
    remarks,
    changes: [
      ...(listing?.needsOtherCommand === undefined ? [] : [adviseOnLanguage(listing.needsOtherCommand)]),
      ...(listing === undefined ? [] : describeRest(listing)),
    ],
  };
}

/** A broken old copy has earned 0 points. But a program that this computer could not check may earn more. */
const isChecked = (attempt: Attempt): boolean =>
  attempt.startError?.isCertain === true || (attempt.outcome === 'checked' && !missesPackage(attempt));

function missesPackage({ results, outcome, buildOutput = '' }: Attempt): boolean {
  const outputs = results.flatMap(({ startOutput = '', failure }) => [startOutput, failure?.output ?? '']);
  return (outcome === 'not-started' ? [buildOutput] : outputs).some(lacksPackage);
}

interface Evidence {
  readonly doubt: string | undefined;
  readonly remarks: readonly string[];
}

/** An alternative raises a doubt if it earns more than `best`, is likely and was not checked, or is unread beside a 0. */
function weighAlternatives(alternatives: readonly Alternative[], comparisons: Comparisons, best: Attempt): Evidence {
  const better: Alternative[] = [];
  const findings: string[] = [];
  const unchecked: Alternative[] = [];
  for (const each of alternatives) {
    const attempt = comparisons.get(each.path);
    if (attempt !== undefined && pointsIn(attempt) > pointsIn(best)) {
      better.push(each);
      findings.push(`${each.path} has ${formatScore(attempt)}`);
    } else if (attempt === undefined || !isChecked(attempt)) unchecked.push(each);
  }
  const mayBeBetter = ({ path, isLikely }: Alternative): boolean =>
    isLikely || (isUnread(path) && pointsIn(best) === 0);
  const causes = better.length > 0 ? better : unchecked.filter(mayBeBetter);
  const rest = unchecked.filter((each) => !causes.includes(each));
  return {
    doubt:
      better.length > 0
        ? askToChoose(`${findings.join(' and ')}, which is more than ${best.candidate?.path}`)
        : describeUnchecked(causes),
    remarks: rest.length === 0 ? [] : [`not checked: ${formatPaths(rest)}`],
  };
}

/** The task's own program in another language, unless it is only a part or a copy of a candidate. */
const findOwnElsewhere = ({ alternatives, needsOtherCommand }: Listing): Alternative | undefined =>
  alternatives.find(({ path }) => path === needsOtherCommand);

/** Why this candidate may deserve another score. */
function findDoubtOfRun(attempt: Attempt): string | undefined {
  const { startError, stopReason } = attempt;
  if (missesPackage(attempt)) return 'the program needs a module or a package that is not installed';
  if (startError === undefined) return stopReason;
  return startError.isCertain
    ? undefined
    : `${stopReason ?? 'the program could not start'}, perhaps because of the command`;
}

/** Why the best candidate may not be the student's program. */
function findDoubtOfChoice(best: Attempt, attempts: readonly Attempt[], listing: Listing): string | undefined {
  const { candidate } = best;
  if (candidate === undefined) return undefined;
  const elsewhere = findOwnElsewhere(listing);
  if (elsewhere !== undefined) return adviseOnLanguage(elsewhere.path);
  if (candidate.task === 'doubtful')
    return `${candidate.path} may be for another task. If it is not, rename it to ${posix.basename(listing.wanted)}`;
  if (findDoubtOfRun(best) !== undefined) return undefined;
  return attempts.map((other) => findDoubtOfRival(other, best)).find((doubt) => doubt !== undefined);
}

/** A student may have written the program under Lockstep's assignment of the same name, and not the lecturer's. */
function findDoubtOfRival(rival: Attempt, best: Attempt): string | undefined {
  const { candidate } = rival;
  if (candidate === undefined || (candidate.task !== 'own' && !candidate.hasWantedName)) return undefined;
  const reason =
    pointsIn(rival) > pointsIn(best) ? askToChoose('it was saved for another task') : findDoubtOfRun(rival);
  return reason && `${candidate.path} may be the better program, but ${reason}`;
}
