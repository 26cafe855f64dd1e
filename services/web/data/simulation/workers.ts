/**
 * Starts simulation workers. The first one starts on import, so that it loads in parallel with the rest of the web UI.
 */
import { isSimulated } from '../state/simulated.ts';

export const startWorker = (): Worker => new Worker(new URL('./worker/worker.ts', import.meta.url), { type: 'module' });
const first = isSimulated ? startWorker() : undefined;
export const firstWorker = (): Worker => first ?? startWorker();

/** Resolves if the first worker cannot be downloaded. Only an error in its code has a message. */
export const firstWorkerMissing = new Promise<void>((resolve) =>
  first?.addEventListener('error', ({ message }) => message || resolve()),
);
