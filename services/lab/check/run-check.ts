/** Runs one check with real processes: the build, a first start of the program, and the stages. It ends all processes however the check ends. */
import { sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { programLimits, type Workload } from '../../../shared/program/protocol.ts';
import { Child } from '../../common/program/child.ts';
import { planSpawn, type SpawnPlan } from '../../common/program/command.ts';
import { formatProbeLine } from '../../common/program/probe.ts';
import { startGuard } from '../../common/program/process-group.ts';
import { explainStartError, type StartError } from '../../common/program/start-failure.ts';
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

/** The results go to `onStage`. Resolves to false if the build fails or `signal` aborts the check. */
export async function runCheck(plan: CheckPlan, program: Program, options: RunOptions): Promise<boolean> {
  const { jobs, signal, isCopy = false } = options;
  const { cwd } = program;
  const shorten = (text: string): string => text.replaceAll(`${pathToFileURL(cwd).href}/`, '').replaceAll(cwd + sep, '');
  if (program.build !== undefined && !signal.aborted) {
    options.onProgress?.('building');
    const { problem, output } = await runBuild(program.build, cwd, signal);
    options.onBuild?.({ problem: signal.aborted ? undefined : problem && shorten(problem), output: shorten(output) });
    if (problem !== undefined) return false;
  }
  if (signal.aborted) return false;
  const spawnPlan = planSpawn(program.command, cwd, process.env);
  const startOutput = await readStartOutput(spawnPlan, plan.assignment.workload, signal);
  const startError = startOutput === undefined ? undefined : explainStartError(spawnPlan, shorten(startOutput));
  if (signal.aborted) return false;

  function explain(result: StageResult): StageResult {
    const { failure } = result;
    if (failure === undefined) return result;
    return addStartError({ ...result, failure: isCopy ? { ...failure, output: shorten(failure.output) } : failure }, startError);
  }

  // The threads get the command of `spawnPlan`, so that they need not ask a version manager for the interpreter again.
  const pool = createPool({ ...program, command: spawnPlan.shell ? program.command : [spawnPlan.file, ...spawnPlan.args] }, jobs);
  const aborted = Promise.withResolvers<boolean>();
  const abort = (): void => aborted.resolve(false);
  signal.addEventListener('abort', abort);
  try {
    const stages = checkStages(plan, pool, { ...options, onStage: (result, all) => options.onStage?.(explain(result), all.map(explain)) });
    return await Promise.race([stages.then(() => true), aborted.promise]);
  } finally {
    signal.removeEventListener('abort', abort);
    await pool.close();
  }
}

/**
 * Starts the program once, and returns its output if it fails before its first answer. No seed has been played yet, and the input is always the same,
 * so a report may show this output even if the seeds are secret.
 */
async function readStartOutput(plan: SpawnPlan, workload: Workload, signal: AbortSignal): Promise<string | undefined> {
  const guard = startGuard();
  const child = new Child(plan, guard);
  const givenUp = Promise.withResolvers<undefined>();
  const giveUp = (): void => givenUp.resolve(undefined);
  const timer = setTimeout(giveUp, programLimits.answerMs * programLimits.initFactor);
  signal.addEventListener('abort', giveUp);
  const outcome = await Promise.race([child.ask(formatProbeLine(workload)), givenUp.promise]);
  clearTimeout(timer);
  signal.removeEventListener('abort', giveUp);
  child.end();
  await child.exited;
  await guard.close();
  return outcome !== undefined && 'reason' in outcome ? outcome.output : undefined;
}

/** The error of the first start explains each failure of a node that has never answered. */
function addStartError(result: StageResult, startError: StartError | undefined): StageResult {
  const { failure } = result;
  if (startError === undefined || failure?.invariant !== 'program.protocol') return result;
  if (failure.steps.some(({ node }) => failure.nodes.includes(node))) return result;
  const { cause, line, hint = failure.hint, output } = startError;
  const message =
    cause === undefined ? [failure.message, ...(line === undefined ? [] : [line])].join(' ') : `The program cannot start, because ${cause}`;
  return { ...result, failure: { ...failure, message, hint }, startOutput: output };
}
