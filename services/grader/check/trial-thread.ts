/**
 * A worker thread that runs a user's program in the simulator. It plays trials (one run with one seed) and shrinks
 * failures (searches for a smaller run that fails too). `pool.ts` starts one such thread for each core.
 */

import { once } from 'node:events';
import { flushCompileCache } from 'node:module';
import { type MessagePort, parentPort } from 'node:worker_threads';
import { type Launch, ProgramError } from '../../../shared/runtime/program/process.ts';
import { shrinkFailure } from '../../../shared/teaching/assignments/shrink.ts';
import { findBuiltInDraw } from '../../../shared/teaching/assignments/stages/built-in.ts';
import { playTrial } from '../../../shared/teaching/assignments/trial.ts';
import type { Failure, Trial, TrialOptions, TrialResult } from '../../../shared/teaching/assignments/types.ts';
import type { ProgramCommand, ProgramContext } from '../../common/program/command.ts';
import { createProgramLauncher, LateAnswerError, startProgramThread } from '../../common/program/launcher.ts';

export interface ProgramSettings extends TrialOptions, ProgramContext {
  readonly command: ProgramCommand;
}

/** The first message. */
export interface ThreadSettings {
  readonly program: ProgramSettings;
  /** Whether a late answer counts only if the program is late at the same step again. */
  readonly retriesLate: boolean;
  /**
   * Becomes 1 when the pool closes. It is shared memory, because a thread cannot receive messages while it plays a
   * trial.
   */
  readonly closing: Int32Array;
}

export type Task = { readonly play: Trial } | { readonly shrink: Failure };
export type TaskReply = { readonly failure: Failure | undefined } | { readonly cannotStart: string };

/**
 * A trial reports every `ProgramError` as a bug of the program. These two errors are no such bugs, so they have their
 * own classes, which a trial does not catch.
 */
class CannotStart extends Error {}
class Cancelled extends Error {}

/**
 * A trial retains all that the program prints and sends. So without this limit, a program that obeys the limit of each
 * step could still fill the memory.
 */
const maxMegabytesPerProcess = 16;

const thread = startProgramThread();
const [{ program, retriesLate, closing }] = (await once(parentPort as MessagePort, 'message')) as [ThreadSettings];
const isCancelled = (): boolean => Atomics.load(closing, 0) === 1;
const launcher = createProgramLauncher(program.command, { ...program, isCancelled, thread });

/** The node and the input of the step that was late in the current trial. */
let lateStep: string | undefined;

const withLimits =
  (start: Launch): Launch =>
  (node) => {
    const child = start(node);
    let size = 0;
    return {
      ask(line, timeoutMs) {
        try {
          const reply = child.ask(line, timeoutMs);
          size += JSON.stringify(reply).length;
          if (size > maxMegabytesPerProcess * 1e6)
            throw new ProgramError(`the program printed more than ${maxMegabytesPerProcess} MB in one run`);
          return reply;
        } catch (error) {
          if (isCancelled()) throw new Cancelled();
          if (error instanceof LateAnswerError) lateStep = `${node} ${line}`;
          throw error instanceof ProgramError && error.wrongCommand?.isRefused
            ? new CannotStart(error.secretReason)
            : error;
        }
      },
      end: () => child.end(),
    };
  };

const launch = withLimits(launcher.launch);
let fork = launcher.fork && withLimits(launcher.fork);
const forkElsewhere = launcher.forkElsewhere && withLimits(launcher.forkElsewhere);

/**
 * Only a pass or an endless run counts with forks. After another failure, this trial and all later ones get ordinary
 * starts. In the second run of the test of determinism, each node has another server: the forks of one server share
 * their memory addresses, on which the order of a set can depend.
 *
 * An endless loop is late at the same step in every run, and a busy computer is not.
 */
async function play(trial: Trial): Promise<Failure | undefined> {
  const lateSteps = new Set<string>();
  for (;;) {
    const start = fork ?? launch;
    lateStep = undefined;
    const { failure, isEndless } = await playWith(trial, start);
    if (failure === undefined || isEndless) return failure;
    fork = undefined;
    const mayBeBusy = retriesLate && lateStep !== undefined && !lateSteps.has(lateStep);
    if (start === launch && !mayBeBusy) return failure;
    if (lateStep !== undefined) lateSteps.add(lateStep);
  }
}

/** Only a lecturer's stage needs the reader of scenario files, which would nearly double the start time of a thread. */
async function playWith(trial: Trial, start: Launch): Promise<TrialResult> {
  const { source } = trial.rules;
  const options = { ...program, launchAgain: (start === fork && forkElsewhere) || launch };
  if (typeof source === 'string') return playTrial(trial, findBuiltInDraw(source), start, options);
  const { runTrial } = await import('../../../shared/teaching/assignments/run-trial.ts');
  if (isCancelled()) throw new Cancelled();
  return runTrial(trial, start, options);
}

parentPort?.on('message', async (task: Task | 'close') => {
  if (task === 'close') {
    launcher.close();
    flushCompileCache();
    return parentPort?.close();
  }
  try {
    const failure = 'play' in task ? await play(task.play) : shrinkFailure(task.shrink, launch, program);
    parentPort?.postMessage({ failure } satisfies TaskReply);
  } catch (error) {
    if (error instanceof CannotStart) parentPort?.postMessage({ cannotStart: error.message } satisfies TaskReply);
    else if (!(error instanceof Cancelled)) throw error;
  }
});

// Node drops a task that it cannot copy to this thread. The error ends the thread, and the pool then rejects the task.
parentPort?.on('messageerror', (error) => {
  launcher.close();
  throw error;
});
