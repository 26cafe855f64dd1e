/** Gives the worker one question at a time, and skips those that the student has changed again since. */
import { signal } from '@preact/signals';
import type { Question, Reply } from './answer.ts';

export interface Solver {
  ask(question: Question): void;
  /** Reads a signal. Returns `undefined` until exactly this question is answered. */
  replyTo(question: Question): Reply | undefined;
}

/** An outdated question may delay the next for this long. Then a new worker is quicker. */
const patienceMs = 500;

export function createSolver(
  startWorker: () => Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>,
): Solver {
  const last = signal<{ readonly key: string; readonly reply: Reply } | undefined>(undefined);
  let worker: ReturnType<typeof startWorker> | undefined;
  let state: 'loading' | 'idle' | 'busy' = 'loading';
  let running: Question | undefined;
  let waiting: Question | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function sendNext(): void {
    clearTimeout(timer);
    running = waiting;
    waiting = undefined;
    timer = undefined;
    state = running === undefined ? 'idle' : 'busy';
    if (running !== undefined) worker?.postMessage(running);
  }

  function endWorker(): void {
    clearTimeout(timer);
    if (worker !== undefined) worker.onmessage = worker.onerror = null;
    worker?.terminate();
    worker = undefined;
  }

  function restart(): void {
    endWorker();
    worker = startWorker();
    state = 'loading';
    worker.onmessage = ({ data }: MessageEvent<Reply | 'loaded'>) => {
      if (data !== 'loaded') last.value = { key: JSON.stringify(running), reply: data };
      sendNext();
    };
    worker.onerror = () => {
      endWorker();
      const reason = 'The exercises could not be loaded.';
      last.value = { key: JSON.stringify(waiting ?? running), reply: { is: 'failed', reason, cause: 'download' } };
    };
  }

  return {
    ask(question) {
      waiting = question;
      if (last.peek()?.reply.is === 'failed') last.value = undefined;
      if (worker === undefined) restart();
      else if (state === 'idle') sendNext();
      else if (state === 'busy') timer ??= setTimeout(restart, patienceMs);
    },
    replyTo: (question) => (last.value?.key === JSON.stringify(question) ? last.value.reply : undefined),
  };
}
