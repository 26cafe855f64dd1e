/** A queue of tasks for worker threads. A thread gets one task as a message, and replies with one message. */
import type { Worker } from 'node:worker_threads';

export interface ThreadPool<Task, Reply> {
  run(task: Task): Promise<Reply>;
  /** Calls `end` for each thread, and resolves when all have ended. Unfinished tasks are never settled. */
  close(end: (thread: Worker) => void): Promise<void>;
}

/** The system has refused another thread, for example at the process limit of a container. */
export const isRefusedThread = (error: unknown): boolean =>
  (error as NodeJS.ErrnoException).code === 'ERR_WORKER_INIT_FAILED';

/** Threads start when they are first needed. If the system refuses one, the other threads do its share. */
export function createThreadPool<Task, Reply>(startThread: () => Worker, size: number): ThreadPool<Task, Reply> {
  type Request = PromiseWithResolvers<Reply> & { readonly task: Task };
  const queue: Request[] = [];
  /** The request that each thread works on. */
  const threads = new Map<Worker, Request | undefined>();
  const exits: Promise<unknown>[] = [];
  let maxThreads = size;
  let isClosed = false;

  function fail(request: Request | undefined, error: unknown): void {
    if (request !== undefined && isRefusedThread(error) && threads.size > 0) {
      maxThreads = threads.size;
      queue.unshift(request);
    } else request?.reject(error);
  }

  function addThread(): Worker {
    const thread = startThread();
    threads.set(thread, undefined);
    exits.push(new Promise((resolve) => thread.once('exit', resolve)));
    function finish(settle: (request: Request | undefined) => void): void {
      settle(threads.get(thread));
      if (threads.has(thread)) threads.set(thread, undefined);
      dispatch();
    }
    // Node drops a reply that it cannot copy to this thread, and emits `messageerror`.
    return thread
      .on('message', (reply: Reply) => finish((request) => request?.resolve(reply)))
      .on('messageerror', (cause) =>
        finish((request) => fail(request, new Error('the result of a run was lost between two threads', { cause }))),
      )
      .on('error', (error) =>
        finish((request) => {
          threads.delete(thread);
          fail(request, error);
        }),
      );
  }

  function dispatch(): void {
    while (queue.length > 0 && !isClosed) {
      const idle = threads.keys().find((thread) => threads.get(thread) === undefined);
      if (idle === undefined && threads.size >= maxThreads) return;
      const request = queue.shift();
      try {
        const thread = idle ?? addThread();
        thread.postMessage(request?.task);
        threads.set(thread, request);
      } catch (error) {
        fail(request, error);
      }
    }
  }

  return {
    run(task) {
      const request = { task, ...Promise.withResolvers<Reply>() };
      queue.push(request);
      dispatch();
      return request.promise;
    },
    async close(end) {
      isClosed = true;
      for (const thread of threads.keys()) end(thread);
      await Promise.all(exits);
    },
  };
}
