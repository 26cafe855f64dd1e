/**
 * Runs a user's program as child processes behind a synchronous call, because a step of a node is synchronous. A worker
 * thread owns the processes, and the caller sleeps in `Atomics.wait`. The caller may itself be a worker thread.
 */
import { extname } from 'node:path';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { type Launch, ProgramError, type ProgramProcess } from '../../../shared/runtime/program/process.ts';
import type { Outcome } from './child.ts';
import { type ProgramCommand, type ProgramContext, planSpawn } from './command.ts';
import { planForkServer } from './fork-server.ts';
import type { Request, ThreadData } from './thread.ts';

export interface LauncherOptions extends Partial<ProgramContext> {
  /** Polled while `ask` waits. Once it returns true, every program is ended and `ask` throws. */
  readonly isCancelled?: () => boolean;
  /** From `startProgramThread`, for a caller that starts it before the command is known. */
  readonly thread?: Worker;
}

export interface ProgramLauncher {
  readonly launch: Launch;
  /** A faster `launch`, if the command allows it. `fork-server.ts` has the conditions for its use. */
  readonly fork: Launch | undefined;
  /** Like `fork`, but each node gets another server, and so other memory addresses. */
  readonly forkElsewhere: Launch | undefined;
  /**
   * Ends all programs, and returns when they have ended. If this process exits without calling `close`, a helper
   * process (the guard of `process-group.ts`) ends the programs a moment later.
   */
  close(): void;
}

/** The program gave no answer in time. It may be stuck, or the computer may have been busy. */
export class LateAnswerError extends ProgramError {}

const sliceMs = 50;
/** How long to wait for the worker thread, which needs about a second to explain a timeout or to close. */
const threadTimeoutMs = 30_000;

export function startProgramThread(): Worker {
  const file = new URL(`./thread${extname(import.meta.url)}`, import.meta.url);
  const thread = new Worker(file, { execArgv: [], resourceLimits: { maxYoungGenerationSizeMb: 2 } });
  thread.unref();
  return thread;
}

/** If the command cannot be started, the first `ask` throws an error with `wrongCommand`. */
export function createProgramLauncher(command: ProgramCommand, options: LauncherOptions = {}): ProgramLauncher {
  const { cwd = process.cwd(), isCancelled = () => false, thread = startProgramThread() } = options;
  const replies = new Int32Array(new SharedArrayBuffer(4));
  const { port1: port, port2 } = new MessageChannel();
  const plan = planSpawn(command, { ...options, cwd });
  const forkPlan = planForkServer(plan);
  thread.postMessage({ plan, forkPlan, port: port2, replies } satisfies ThreadData, [port2]);
  let threadError: Error | undefined;
  thread.on('error', (error: Error) => {
    threadError = error;
  });
  const send = (request: Request): void => port.postMessage(request);
  let lastId = 0;
  let isClosed = false;

  /**
   * Waits for the thread's reply. The timeout counts short waits of `sliceMs`, not elapsed time. So if this process is
   * paused, the pause does not count against the user's program.
   */
  function receive(timeoutMs: number, givesUp: () => boolean = isCancelled): Outcome | 'closed' | undefined {
    for (let waitedMs = 0; waitedMs < timeoutMs && !givesUp(); ) {
      const seen = Atomics.load(replies, 0);
      const received = receiveMessageOnPort(port);
      if (received !== undefined) return received.message;
      if (Atomics.wait(replies, 0, seen, Math.min(sliceMs, timeoutMs)) === 'timed-out') waitedMs += sliceMs;
    }
    return undefined;
  }

  function launch(server?: number): ProgramProcess {
    const id = ++lastId;
    send({ type: 'start', id, server });
    return {
      ask(line, timeoutMs) {
        if (isClosed) throw new ProgramError('the program has been ended');
        if (threadError !== undefined)
          throw new Error(`the thread that runs the programs has failed: ${threadError.message}`);
        send({ type: 'ask', id, line });
        let outcome = receive(timeoutMs);
        const isLate = outcome === undefined;
        if (isLate) send({ type: 'timeout', id, timeoutMs });
        outcome ??= receive(threadTimeoutMs);
        if (isCancelled()) {
          close();
          throw new ProgramError('the program has been ended');
        }
        if (typeof outcome !== 'object') throw new Error('the thread that runs the programs does not reply');
        if (!('reason' in outcome)) return outcome;
        const { reason, secretReason = reason, output, wrongCommand } = outcome;
        const Kind = isLate ? LateAnswerError : ProgramError;
        throw new Kind((quote) => quote(reason, secretReason), output, undefined, wrongCommand);
      },
      end: () => send({ type: 'end', id, server }),
    };
  }

  function close(): void {
    if (isClosed) return;
    isClosed = true;
    if (threadError !== undefined) return;
    send({ type: 'close' });
    // The reply to a cancelled `ask` may arrive before the reply to `close`.
    while (typeof receive(threadTimeoutMs, () => false) === 'object');
    void thread.terminate();
  }

  return {
    launch: () => launch(),
    fork: forkPlan && ((node) => launch(node)),
    forkElsewhere: forkPlan && ((node) => launch(node + 1)),
    close,
  };
}
