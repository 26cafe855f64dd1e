/** Grades the submissions one after another, and takes from an interrupted run those that have not changed. */
import { pluralise } from '../../../shared/core/text/plural.ts';
import { formatStartFailure } from '../../common/program/start-failure.ts';
import type { Program } from '../check/options.ts';
import { initialResults, scoreOf } from '../check/stages.ts';
import { type Commands, isPythonOrNode } from '../find-program/commands.ts';
import type { TaskNames } from '../find-program/own-language.ts';
import type { Submission } from '../submissions/platforms.ts';
import type { Checker } from './check-copy.ts';
import type { FinishedSubmissions } from './finished.ts';
import { type GradeOptions, gradeSubmission } from './grade-submission.ts';
import type { Grade } from './scores.ts';
import { type Summary, type SummaryFlags, summarise } from './summary.ts';
import { type Survey, surveySubmission } from './survey.ts';

interface ClassOptions extends Omit<GradeOptions, 'program' | 'isOwnCommand' | 'checker'> {
  /** The lecturer's, if there are any. */
  readonly commands: Commands | undefined;
  readonly settings: Omit<Program, keyof Commands>;
  readonly task: TaskNames;
  readonly flags: SummaryFlags;
  readonly finished: FinishedSubmissions;
  /** `image` changes with the languages that the checker has. */
  prepareChecker(needsCompilers: boolean): { readonly checker: Checker; readonly image?: string };
  onNotice(text: string): void;
}

/** Yields the summaries in the order of `submissions`, until the run is interrupted. */
export async function* gradeClass(submissions: readonly Submission[], options: ClassOptions): AsyncGenerator<Summary> {
  const { plan, finished, flags, interrupted, onProgress } = options;
  const surveys: Survey[] = [];
  for (const each of submissions) {
    onProgress(`reading ${surveys.length + 1} of ${submissions.length}: ${each.name}`);
    surveys.push(await surveySubmission(each, options));
    if (interrupted.aborted) return;
  }
  onProgress('');
  const needsCompilers = surveys.some((survey) => 'commands' in survey && !survey.commands.every(isPythonOrNode));
  const { checker, image } = options.prepareChecker(needsCompilers);
  const keys = surveys.map((survey) => ('digest' in survey ? `${image} ${survey.digest}` : ''));
  const count = keys.filter((key) => finished.find(key) !== undefined).length;
  if (count > 0)
    options.onNotice(
      `Continuing the last run with its seed: ${count} of ${pluralise(keys.length, 'submission')} had a mark.`,
    );

  for (const [index, each] of submissions.entries()) {
    const survey = surveys[index] as Survey;
    const key = keys[index] as string;
    const earlier = finished.find(key);
    if (earlier !== undefined) {
      yield earlier;
      continue;
    }
    const showStep = (text: string): void => onProgress(`${index + 1} of ${submissions.length}: ${each.name}, ${text}`);
    showStep('starting');
    const graded = await gradeSurveyed(each, survey, { ...options, onProgress: showStep }, checker).finally(() =>
      onProgress(''),
    );
    if (interrupted.aborted) return;
    const summary = summarise(graded.grade, plan, graded.program, flags);
    // A submission without a mark is checked again, because the cause may have been on this computer.
    if (graded.grade.whyNoMark === undefined) finished.add(key, summary);
    yield summary;
  }
}

interface Graded {
  readonly grade: Grade;
  readonly program?: Program;
}

async function gradeSurveyed(
  submission: Submission,
  survey: Survey,
  options: ClassOptions,
  checker: Checker,
): Promise<Graded> {
  if (!('commands' in survey)) return { grade: withoutProgram(submission, survey, options) };
  const all: Graded[] = [];
  for (const commands of survey.commands) {
    const program = { ...options.settings, ...commands };
    const isOwnCommand = options.commands === undefined;
    const grade = await gradeSubmission(submission, { ...options, program, isOwnCommand, checker });
    // A score is certain only if no program in another language earns more.
    if (grade.whyNoMark === undefined) return { grade, program };
    all.push({ grade, program });
  }
  return all.toSorted((a, b) => scoreOf(b.grade.results).score - scoreOf(a.grade.results).score)[0] as Graded;
}

function withoutProgram(
  { name, remarks }: Submission,
  survey: Exclude<Survey, { commands: unknown }>,
  { plan }: ClassOptions,
): Grade {
  const grade = { submission: name, results: initialResults(plan), remarks, isOwnScore: true };
  if ('problem' in survey) {
    const stopReason = formatStartFailure(survey.problem);
    const all = [...remarks, ...survey.remarks];
    return { ...grade, outcome: 'not-started', stopReason, whyNoMark: stopReason, remarks: all };
  }
  const stopReason = 'Lockstep failed';
  const fullStopReason = `${stopReason}: ${survey.failure}`;
  return { ...grade, outcome: 'broke-off', stopReason, fullStopReason, whyNoMark: stopReason };
}
