/**
 * Runs one check with real processes: the build, a first start of the program, and the stages. It ends all processes
 * however the check ends.
 */
import { sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseAnswer } from '../../../shared/runtime/program/answer.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';
import { programLimits, type Workload } from '../../../shared/runtime/program/protocol.ts';
import { withoutQuotes, withQuotes } from '../../../shared/runtime/program/wording.ts';
import { createExplanation } from '../../../shared/teaching/assignments/hint.ts';
import type { Explanation, Failure } from '../../../shared/teaching/assignments/types.ts';
import { Child, type ChildFailure } from '../../common/program/child.ts';
import { planSpawn, type SpawnPlan } from '../../common/program/command.ts';
import { formatProbeLine, probeNodes } from '../../common/program/probe.ts';
import { startGuard } from '../../common/program/process-group.ts';
import { explainStartError, type StartError } from '../../common/program/start-failure.ts';
import { StartFailure } from '../failure.ts';
import { type BuildResult, runBuild } from './build.ts';
import type { Program } from './options.ts';
import { createPool } from './pool.ts';
import { type CheckObserver, type CheckPlan, checkStages, type StageResult } from './stages.ts';

interface RunOptions extends CheckObserver {
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** The folder of the program is a temporary one, so its path is removed from what the program prints. */
  readonly isCopy?: boolean;
  onBuild?(build: BuildResult): void;
}

/** The results go to `onStage`. Resolves to false if the build fails or `signal` aborts the stages. */
export async function runCheck(plan: CheckPlan, program: Program, options: RunOptions): Promise<boolean> {
  const { jobs, signal, isCopy = false } = options;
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
  if (start?.wrongCommand !== undefined) throw new StartFailure(start);

  function explain(result: StageResult): StageResult {
    if (result.failure === undefined) return result;
    const failure = isCopy ? { ...result.failure, output: shorten(result.failure.output) } : result.failure;
    if (start === undefined) return { ...result, failure };
    return addStartError(result, failure, explainStartError(spawnPlan, shorten(start.output)));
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

/**
 * Starts the program once, and returns why it gave no valid answer. A timeout or a malformed answer is left to the
 * stages.
 */
async function startOnce(plan: SpawnPlan, workload: Workload, signal: AbortSignal): Promise<ChildFailure | undefined> {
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
  if (outcome === undefined || 'reason' in outcome) return outcome;
  try {
    parseAnswer(outcome.answer, { step: 1, workload, nodes: probeNodes });
    return undefined;
  } catch (error) {
    if (error instanceof ProgramError) return { reason: error.reason, output: '' };
    throw error;
  }
}

/** The error of the first start explains each failure of a node that has never answered. */
function addStartError(result: StageResult, failure: Failure, { cause, line, hint, output }: StartError): StageResult {
  if (failure.invariant !== 'program.protocol' || failure.steps.some(({ node }) => failure.nodes.includes(node)))
    return { ...result, failure };
  function explain(own: Explanation, isSecret: boolean): Explanation {
    const fillIn = isSecret ? withoutQuotes : withQuotes;
    const message =
      cause === undefined
        ? [own.message, ...(line === undefined || isSecret ? [] : [line])].join(' ')
        : `The program cannot start, because ${fillIn(cause)}`;
    return createExplanation(message, hint === undefined ? own.facts : [{ text: hint }], own.advice);
  }
  const secret = explain(failure.secret, true);
  return { ...result, failure: { ...failure, ...explain(failure, false), secret }, startOutput: output };
}
