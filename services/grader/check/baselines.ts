/** Scores the programs that do not solve an assignment, so that its lecturer sees which points cost no work. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pluralise } from '../../../shared/core/text/plural.ts';
import type { Workload } from '../../../shared/runtime/program/protocol.ts';
import { requirementsOf } from '../../../shared/teaching/assignments/requirements.ts';
import type { Assignment } from '../../../shared/teaching/assignments/types.ts';
import { StartFailure } from '../../common/cli/failure.ts';
import { withTemporaryFolder } from '../../common/user-files/temporary-folder.ts';
import { libraryOf, programOf } from '../../starter/kit.ts';
import { languages, settings } from '../../starter/languages.ts';
import { readStarterFile, starterFolder } from './assignment.ts';
import { runCheck } from './run-check.ts';
import { type CheckPlan, type StageResult, scoreOf } from './stages.ts';

interface Baseline {
  readonly title: string;
  readonly command: readonly string[];
  readonly advise?: (results: readonly StageResult[]) => readonly string[];
}

interface BaselineOptions {
  readonly jobs: number;
  readonly signal: AbortSignal;
  readonly answerMs: number | undefined;
  onProgress(text: string): void;
  /** Receives the report of each program when it has finished. */
  onReport(lines: readonly string[]): void;
}

/** What `services/starter/silent.mjs` does. */
const silentTitles: Readonly<Record<Workload, string>> = {
  election: 'A program that sends nothing, and follows the failure detector',
  mutex: 'A program that sends nothing, and enters at once',
  clock: 'A program that sends nothing, and sets its clock to the time since its start',
  logical: 'A program that sends no timestamp, and reports the time since its start',
};

const silentProgramOf = ({ workload, winner = 'highest' }: Assignment): Baseline => ({
  title: silentTitles[workload],
  command: [process.execPath, join(starterFolder, 'silent.mjs'), workload, winner],
  advise: adviseOnSilence,
});

/** Writes the assignment's own skeletons, and always one in JavaScript, which needs nothing but this Node. */
function writeSkeletons(assignment: Assignment, folder: string): readonly Baseline[] {
  const wanted = languages.filter(
    (language) =>
      language === 'javascript' ||
      assignment.skeletons.some(({ name }) => name.endsWith(`.${settings[language].extension}`)),
  );
  return wanted.map((language) => {
    const { name, text } = programOf(assignment, language, readStarterFile);
    writeFileSync(join(folder, name), text);
    for (const file of libraryOf(language)) writeFileSync(join(folder, file.name), readStarterFile(file.source));
    return { title: `The skeleton ${name}`, command: [language === 'python' ? 'python3' : process.execPath, name] };
  });
}

const listNames = (results: readonly StageResult[]): string => results.map(({ stage }) => stage.name).join(', ');
const passedOf = (results: readonly StageResult[]): readonly StageResult[] =>
  results.filter(({ status }) => status === 'passed');

function formatScore(title: string, results: readonly StageResult[]): readonly string[] {
  const { score, maxScore } = scoreOf(results);
  const passed = passedOf(results);
  const crash = results.find(({ failure }) => failure?.invariant === 'program.protocol')?.failure;
  return [
    `${title}: ${score} of ${pluralise(maxScore, 'point')}`,
    ...(passed.length === 0 ? [] : [`  It passes ${listNames(passed)}.`]),
    ...(crash === undefined ? [] : [`  ${crash.invariant}: ${crash.message}`]),
  ];
}

/** In an election, one invariant fails every program that sends nothing. */
function adviseOnSilence(results: readonly StageResult[]): readonly string[] {
  const open = passedOf(results).filter(
    ({ stage: { rules } }) => rules.workload === 'election' && !requirementsOf(rules).includes('election.causality'),
  );
  return open.length === 0 ? [] : ['  Advice: To require messages, check election.causality in every stage.'];
}

/** Resolves to false if `signal` has stopped it. */
export const checkBaselines = (plan: CheckPlan, options: BaselineOptions): Promise<boolean> =>
  withTemporaryFolder('check', async (folder) => {
    for (const baseline of [...writeSkeletons(plan.assignment, folder), silentProgramOf(plan.assignment)])
      await checkBaseline(baseline, plan, folder, options);
    return !options.signal.aborted;
  });

async function checkBaseline(
  { title, command, advise }: Baseline,
  plan: CheckPlan,
  cwd: string,
  { jobs, signal, answerMs, onProgress, onReport }: BaselineOptions,
): Promise<void> {
  const results: StageResult[] = [];
  const onStage = (result: StageResult): void => void results.push(result);
  const program = { command, cwd, ...(answerMs !== undefined && { answerMs }) };
  try {
    const hasFinished = await runCheck(plan, program, { jobs, signal, onProgress, onStage });
    if (hasFinished) onReport([...formatScore(title, results), ...(advise?.(results) ?? [])]);
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error;
    onReport([`${title}: not run`, `  ${error.message}`]);
  }
}
