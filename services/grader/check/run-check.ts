/**
 * Runs one check with real processes: the build, a first start of the program, and the stages. It ends all processes
 * however the check ends.
 */
import { sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseAnswer } from '../../../shared/runtime/program/answer.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';
import { type ProgramAction, programLimits, type Workload } from '../../../shared/runtime/program/protocol.ts';
import { withoutQuotes, withQuotes } from '../../../shared/runtime/program/wording.ts';
import { addWarnings, endSentence } from '../../../shared/teaching/assignments/failure.ts';
import { createExplanation } from '../../../shared/teaching/assignments/hint.ts';
import type { Explanation, Failure } from '../../../shared/teaching/assignments/types.ts';
import { StartFailure } from '../../common/cli/failure.ts';
import { Child, type ChildFailure } from '../../common/program/child.ts';
import { planSpawn, type SpawnPlan } from '../../common/program/command.ts';
import { formatProbeLine, probeNodes } from '../../common/program/probe.ts';
import { startGuard } from '../../common/program/process-group.ts';
import { explainStartError, type StartError } from '../../common/program/start-failure.ts';
import { type BuildResult, runBuild } from './build.ts';
import type { Program } from './options.ts';
import { createPool } from './pool.ts';
import { type CheckObserver, type CheckPlan, checkStages, type StageResult } from './stages.ts';

interface RunOptions extends CheckObserver {
  readonly jobs: number;
  readonly signal: AbortSignal;
  /**
   * The program is someone else's, in a temporary folder. That folder's path is removed from what the program prints,
   * and a secret explanation does not even quote the first start, at which the program may print the lecturer's files.
   */
  readonly isGraded?: boolean;
  onBuild?(build: BuildResult): void;
}

/** The results go to `onStage`. Resolves to false if the build fails or `signal` aborts the stages. */
export async function runCheck(plan: CheckPlan, program: Program, options: RunOptions): Promise<boolean> {
  const { jobs, signal, isGraded = false } = options;
  const { cwd } = program;
  const shorten = (text: string): string =>
    text.replaceAll(`${pathToFileURL(cwd).href}/`, '').replaceAll(cwd + sep, '');
  if (program.build !== undefined && !signal.aborted) {
    options.onProgress?.('building');
    const { problem, output } = await runBuild(program.build, program, signal);
    options.onBuild?.({ problem: signal.aborted ? undefined : problem && shorten(problem), output: shorten(output) });
    if (problem !== undefined) return false;
  }
  if (signal.aborted) return false;
  const spawnPlan = planSpawn(program.command, program);
  const start = await startOnce(spawnPlan, plan.assignment.workload, signal);
  if (signal.aborted) return false;
  if ('reason' in start && start.wrongCommand !== undefined) throw new StartFailure(start);

  function explain(result: StageResult): StageResult {
    if (result.failure === undefined) return result;
    const failure = isGraded ? { ...result.failure, output: shorten(result.failure.output) } : result.failure;
    if ('reason' in start) {
      const error = explainStartError(spawnPlan, shorten(start.output));
      return addStartError(result, failure, error, isGraded ? undefined : start.reason);
    }
    const secret = isGraded ? failure.secret : addWarnings(start.actions, failure.secret);
    return { ...result, failure: { ...failure, secret } };
  }

  // The threads get the command of `spawnPlan`, so that they need not ask a version manager for the interpreter again.
  const pool = createPool(
    { ...program, command: spawnPlan.shell ? program.command : [spawnPlan.file, ...spawnPlan.args] },
    jobs,
    plan.keepsGoing,
  );
  const aborted = Promise.withResolvers<undefined>();
  const abort = (): void => aborted.resolve(undefined);
  signal.addEventListener('abort', abort);
  try {
    const stages = checkStages(plan, pool, {
      ...options,
      onStage: (result, all) => options.onStage?.(explain(result), all.map(explain)),
    });
    return (await Promise.race([stages, aborted.promise])) !== undefined;
  } finally {
    signal.removeEventListener('abort', abort);
    await pool.close();
  }
}

/** The actions of the first answer, or why there is no valid one. */
type FirstStart = { readonly actions: readonly ProgramAction[] } | ChildFailure;

/**
 * Starts the program once. No seed has been played yet, and the input is always the same, so what the program prints
 * here gives no seed away. A timeout or a malformed answer is left to the stages.
 */
async function startOnce(plan: SpawnPlan, workload: Workload, signal: AbortSignal): Promise<FirstStart> {
  const guard = startGuard();
  const child = new Child(plan, guard);
  const givenUp = Promise.withResolvers<undefined>();
  const giveUp = (): void => givenUp.resolve(undefined);
  const timer = setTimeout(giveUp, programLimits.answerMs * programLimits.initFactor);
  const watcher = setInterval(() => child.hasMalformedAnswer && giveUp(), 200);
  signal.addEventListener('abort', giveUp);
  const outcome = await Promise.race([child.ask(formatProbeLine(workload)), givenUp.promise]);
  clearTimeout(timer);
  clearInterval(watcher);
  signal.removeEventListener('abort', giveUp);
  child.end();
  await child.exited;
  await guard.close();
  if (outcome === undefined) return { actions: [] };
  if ('reason' in outcome) return outcome;
  try {
    const printed = outcome.printed.map((text): ProgramAction => ({ type: 'log', text }));
    return { actions: [...printed, ...parseAnswer(outcome.answer, { step: 1, workload, nodes: probeNodes })] };
  } catch (error) {
    if (error instanceof ProgramError) return { reason: error.reason, output: '' };
    throw error;
  }
}

/**
 * The error of the first start explains each failure of a node that has never answered. Without `quotedReason`, the
 * secret explanation names only the kind of error.
 */
function addStartError(
  result: StageResult,
  failure: Failure,
  { cause, line, hint, output }: StartError,
  quotedReason: string | undefined,
): StageResult {
  if (failure.invariant !== 'program.protocol' || failure.steps.some(({ node }) => failure.nodes.includes(node)))
    return { ...result, failure };
  function messageOf(own: Explanation, quotes: boolean): string {
    if (cause !== undefined)
      return `The program cannot start, because ${quotes ? withQuotes(cause) : withoutQuotes(cause)}`;
    return line !== undefined && quotes ? `${own.message} ${line}` : own.message;
  }
  function explain(own: Explanation, quotes: boolean): Explanation {
    return createExplanation(messageOf(own, quotes), hint === undefined ? own.facts : [{ text: hint }], own.advice);
  }
  const secret =
    quotedReason === undefined
      ? explain(failure.secret, false)
      : explain({ ...failure.secret, message: endSentence(`At the start, ${quotedReason}`) }, true);
  return { ...result, failure: { ...failure, ...explain(failure, true), secret }, startOutput: output };
}
