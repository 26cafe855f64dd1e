/**
 * Checks the user's program in a worker, and ends the worker if the program gives no answer. This file has no view
 * code.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { Position } from '../../../../shared/runtime/program/process.ts';
import { programLimits } from '../../../../shared/runtime/program/protocol.ts';
import type { Failure, Trial } from '../../../../shared/teaching/assignments/types.ts';
import type { OwnWork } from '../../../../shared/teaching/exercises/program/report.ts';
import type {
  CheckError,
  CheckReport,
  CheckRequest,
  FromProgramWorker,
  PassedRun,
} from '../program-runner/messages.ts';

export type Status =
  | { readonly is: 'starting' | 'running' | 'passed' }
  | { readonly is: 'loading'; readonly bytes: number }
  | { readonly is: 'shrinking' | 'failed'; readonly failure: Failure }
  /**
   * The program gave no answer in one step. While `isTracing` is true, a new worker repeats the run up to that step, to
   * recover its trace.
   */
  | { readonly is: 'hung'; readonly position: Position; readonly isTracing: boolean }
  | { readonly is: 'stopped'; readonly position: Position | undefined }
  | CheckError;

export interface Check {
  readonly request: CheckRequest;
  readonly status: Status;
  /**
   * The newest trial (a run with one seed), and how many trials passed before it in the same stage of the assignment.
   */
  readonly progress: { readonly trial: Trial; readonly passed: number } | undefined;
  /** One run of each stage that has passed. */
  readonly passedRuns: readonly PassedRun[];
  /** Only if the request asks for them. */
  readonly report?: CheckReport;
  readonly run?: OwnWork['run'];
}

export const isRunning = ({ status }: Check): boolean =>
  status.is === 'hung' ? status.isTracing : ['starting', 'loading', 'running', 'shrinking'].includes(status.is);

export interface Checker {
  /** The newest check of an assignment's stages. A run on a question does not replace it. */
  readonly check: ReadonlySignal<Check | undefined>;
  /** Stops the check that is running. Returns the new one when it has ended. */
  start(request: CheckRequest): Promise<Check>;
  stop(): void;
  /** Stops the check, and forgets its program and its result. */
  clear(): void;
}

/**
 * A step's time is measured by counting timer calls at this interval. So the program is not blamed for time in which
 * the page was busy or the computer slept.
 */
const tickMs = 250;

export function createChecker(
  startWorker: () => Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onmessageerror' | 'onerror'>,
): Checker {
  const check = signal<Check | undefined>(undefined);
  let worker: ReturnType<typeof startWorker> | undefined;
  let step: Extract<FromProgramWorker, { is: 'step' }> | undefined;
  let stepMs = 0;
  let ticker: ReturnType<typeof setInterval> | undefined;

  let newest: Check | undefined;
  let onEnd: (ended: Check) => void = () => undefined;

  const current = (): Check => newest as Check;
  const isBusy = (): boolean => newest !== undefined && isRunning(newest);
  const update = (change: Partial<Check>): void => {
    newest = { ...current(), ...change };
    if (newest.request.question === undefined) check.value = newest;
  };

  function endWorker(): void {
    if (worker !== undefined) worker.onmessage = worker.onmessageerror = worker.onerror = null;
    worker?.terminate();
    worker = undefined;
    step = undefined;
  }

  function send(request: CheckRequest): void {
    worker ??= startWorker();
    const handleLoss = (): void =>
      abort({ is: 'error', message: 'The browser could not pass the result of the check to this page.' });
    // For a message that it cannot copy, a browser reports an error or delivers `null`.
    worker.onmessage = ({ data }: MessageEvent<FromProgramWorker | null>) =>
      data === null ? handleLoss() : handleMessage(data);
    worker.onmessageerror = handleLoss;
    worker.onerror = ({ message }) =>
      abort(
        message
          ? { is: 'error', message }
          : { is: 'error', message: 'The checker could not be loaded.', cause: 'download' },
      );
    worker.postMessage(request);
  }

  function finish(status: Status): void {
    clearInterval(ticker);
    step = undefined;
    // A Python worker is kept, because it is slow to start. A JavaScript worker is ended, because the program may have
    // changed its built-in objects.
    if (current().request.program.language !== 'python') endWorker();
    update({ status });
    onEnd(current());
  }

  /** Ends the worker. A failure that was already found takes precedence over `otherwise`. */
  function abort(otherwise: Status): void {
    endWorker();
    if (!isBusy()) return;
    const { status } = current();
    if (status.is === 'shrinking') finish({ is: 'failed', failure: status.failure });
    else finish(status.is === 'hung' ? { ...status, isTracing: false } : otherwise);
  }

  function handleMessage(message: FromProgramWorker): void {
    const isTracing = current().status.is === 'hung';
    switch (message.is) {
      case 'step':
      case 'idle':
        step = message.is === 'step' ? message : undefined;
        stepMs = 0;
        break;
      case 'trial':
        update({ status: { is: 'running' }, progress: message });
        break;
      case 'stage':
        update({ passedRuns: [...current().passedRuns, message.first] });
        break;
      case 'report':
        update({ report: message.report });
        break;
      case 'run':
        update({ run: message.run });
        break;
      case 'loading':
      case 'shrinking':
        if (!isTracing) update({ status: message });
        break;
      case 'failed':
      case 'passed':
        // A trial that gave no answer can pass when it is repeated only if the program is not deterministic. A run on
        // a question always ends with `passed`.
        if (isTracing && message.is === 'passed') abort(message);
        else finish(message);
        break;
      case 'error':
        abort(message);
        break;
    }
  }

  function tick(): void {
    if (step === undefined) return;
    const { ask, position } = step;
    stepMs += tickMs;
    if (stepMs <= programLimits.answerMs * (position.input === 'init' ? programLimits.initFactor : 1)) return;
    const { request, status, progress } = current();
    if (request.question === undefined ? status.is === 'running' : status.is !== 'hung') {
      endWorker();
      update({ status: { is: 'hung', position, isTracing: true } });
      send({ ...request, hang: { trial: progress?.trial, ask } });
    } else abort({ is: 'hung', position, isTracing: false });
  }

  const stop = (): void => {
    if (isBusy()) abort({ is: 'stopped', position: step?.position });
  };

  return {
    check,
    stop,
    clear() {
      stop();
      check.value = newest = undefined;
    },
    start(request) {
      stop();
      if (request.program.language !== 'python') endWorker();
      newest = { request, status: { is: 'starting' }, progress: undefined, passedRuns: [] };
      update({});
      ticker = setInterval(tick, tickMs);
      return new Promise((resolve) => {
        onEnd = resolve;
        send(request);
      });
    },
  };
}
