/**
 * The first script of the static site (the build of the web UI that has no console). It starts the simulation worker
 * while the browser loads the other scripts.
 */
import type { ToWorker } from './experiment/messages.ts';
import { firstWorker } from './workers.ts';

const worker = firstWorker();
const wake: ToWorker = { is: 'wake' };
worker.postMessage(wake);
/**
 * Resolves when the worker has started. Wait for it before the first render, because a worker cannot start while the
 * main thread is busy.
 */
export const workerStarted = new Promise((resolve) => {
  for (const eventName of ['message', 'error']) worker.addEventListener(eventName, resolve, { once: true });
});
