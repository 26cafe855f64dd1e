/** Starts the program in which a cluster runs. The first is started with the page, and loads while the rest of the page does. */
import { isSimulated } from '../state/simulated.ts';

export const startWorker = (): Worker => new Worker(new URL('./worker/worker.ts', import.meta.url), { type: 'module' });
const first = isSimulated ? startWorker() : undefined;
export const firstWorker = (): Worker => first ?? startWorker();
