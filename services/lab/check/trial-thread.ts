/** A worker thread that plays trials and shrinks failures with a user's program. `pool.ts` starts one for each core. */
import { flushCompileCache } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import { runTrial, shrinkFailure } from '../../../shared/assignments/index.ts';
import type { Failure, Trial, TrialOptions } from '../../../shared/assignments/types.ts';
import { type Launch, ProgramError } from '../../../shared/program/process.ts';
import type { ProgramCommand } from '../../common/program/command.ts';
import { createProgramLauncher } from '../../common/program/launcher.ts';
import { isStartFailure } from '../../common/program/start-failure.ts';

export interface ProgramSettings extends TrialOptions {
  readonly command: ProgramCommand;
  readonly cwd: string;
}

export interface ThreadData {
  readonly program: ProgramSettings;
  /** Becomes 1 when the pool closes. A thread that is playing cannot receive messages. */
  readonly closing: Int32Array;
}

export type Task = { readonly play: Trial } | { readonly shrink: Failure };
export type TaskReply = { readonly failure: Failure | undefined } | { readonly cannotStart: string };

/** These two errors pass through a trial, which would report a `ProgramError` as the program's bug. */
class CannotStart extends Error {}
class Cancelled extends Error {}

/** A trial retains all that the program prints and sends, so a program within the limits of each step could still fill the memory. */
const maxMegabytesPerProcess = 16;

const { program, closing } = workerData as ThreadData;
const isCancelled = (): boolean => Atomics.load(closing, 0) === 1;
const launcher = createProgramLauncher(program.command, { cwd: program.cwd, isCancelled });

const launch: Launch = (node) => {
  const child = launcher.launch(node);
  let size = 0;
  return {
    ask(line, timeoutMs) {
      try {
        const reply = child.ask(line, timeoutMs);
        size += JSON.stringify(reply).length;
        if (size > maxMegabytesPerProcess * 1e6) throw new ProgramError(`the program printed more than ${maxMegabytesPerProcess} MB in one run`);
        return reply;
      } catch (error) {
        if (isCancelled()) throw new Cancelled();
        throw error instanceof ProgramError && isStartFailure(error.reason) ? new CannotStart(error.reason) : error;
      }
    },
    end: () => child.end(),
  };
};

parentPort?.on('message', (task: Task | 'close') => {
  if (task === 'close') {
    launcher.close();
    flushCompileCache();
    return parentPort?.close();
  }
  try {
    const failure = 'play' in task ? runTrial(task.play, launch, program).failure : shrinkFailure(task.shrink, launch, program);
    parentPort?.postMessage({ failure } satisfies TaskReply);
  } catch (error) {
    if (error instanceof CannotStart) parentPort?.postMessage({ cannotStart: error.message } satisfies TaskReply);
    else if (!(error instanceof Cancelled)) throw error;
  }
});
