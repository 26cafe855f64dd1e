/**
 * Runs a user's program as child processes behind a synchronous call, because a step of a node is synchronous. A worker thread owns the processes,
 * and the caller sleeps in `Atomics.wait`. The caller may itself be a worker thread.
 */
import { extname } from 'node:path';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { type Launch, ProgramError, type ProgramProcess } from '../../../shared/program/process.ts';
import type { Outcome } from './child.ts';
import { type ProgramCommand, planSpawn } from './command.ts';
import type { Request, ThreadData } from './thread.ts';

export interface LauncherOptions {
  /** The programs' working directory. */
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** Polled while `ask` waits. Once it returns true, every program is ended and `ask` throws. */
  readonly isCancelled?: () => boolean;
}

export interface ProgramLauncher {
  readonly launch: Launch;
  /** Ends all programs, and returns when they have ended. If this process ends without the call, a guard ends them a moment later. */
  close(): void;
}

const sliceMs = 50;
/** The thread needs about a second to explain a time-out or to close. */
const threadTimeoutMs = 30_000;

/** A command that cannot be started fails the first `ask`; see `isStartFailure`. */
export function createProgramLauncher(command: ProgramCommand, options: LauncherOptions = {}): ProgramLauncher {
  const { cwd = process.cwd(), env = process.env, isCancelled = () => false } = options;
  const replies = new Int32Array(new SharedArrayBuffer(4));
  const { port1: port, port2 } = new MessageChannel();
  const workerData: ThreadData = { plan: planSpawn(command, cwd, env), port: port2, replies };
  const file = new URL(`./thread${extname(import.meta.url)}`, import.meta.url);
  const thread = new Worker(file, { workerData, transferList: [port2], execArgv: [], resourceLimits: { maxYoungGenerationSizeMb: 2 } });
  thread.unref();
  const send = (request: Request): void => port.postMessage(request);
  let lastId = 0;
  let isClosed = false;

  /** Counts slices and not elapsed time, so that a caller that was paused does not blame the program. */
  function receive(timeoutMs: number, givesUp: () => boolean = isCancelled): Outcome | 'closed' | undefined {
    for (let waitedMs = 0; waitedMs < timeoutMs && !givesUp(); ) {
      const seen = Atomics.load(replies, 0);
      const received = receiveMessageOnPort(port);
      if (received !== undefined) return received.message;
      if (Atomics.wait(replies, 0, seen, Math.min(sliceMs, timeoutMs)) === 'timed-out') waitedMs += sliceMs;
    }
    return undefined;
  }

  function launch(): ProgramProcess {
    const id = ++lastId;
    send({ type: 'start', id });
    return {
      ask(line, timeoutMs) {
        if (isClosed) throw new ProgramError('the program has been ended');
        send({ type: 'ask', id, line });
        let outcome = receive(timeoutMs);
        if (outcome === undefined) send({ type: 'time-out', id, timeoutMs });
        outcome ??= receive(threadTimeoutMs);
        if (isCancelled()) {
          close();
          throw new ProgramError('the program has been ended');
        }
        if (typeof outcome !== 'object') throw new Error('the thread that runs the programs does not reply');
        if ('reason' in outcome) throw new ProgramError(outcome.reason, outcome.output);
        return outcome;
      },
      end: () => send({ type: 'end', id }),
    };
  }

  function close(): void {
    if (isClosed) return;
    isClosed = true;
    send({ type: 'close' });
    // The reply to a cancelled question may come first.
    while (typeof receive(threadTimeoutMs, () => false) === 'object');
    void thread.terminate();
  }

  return { launch, close };
}
