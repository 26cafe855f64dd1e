/**
 * What the site does first. It is loaded and run before the rest of the page, for the worker to compute what is seen first while the browser
 * still reads how it is drawn.
 */
import { beginsUs, front, neededUs, slow } from './experiment/front.ts';
import type { ToWorker } from './experiment/messages.ts';
import { firstWorker } from './workers.ts';

/** Whether nothing was asked for. */
export const isFront = location.search !== '?beside' && location.hash === '';

const worker = firstWorker();
const wake: ToWorker = { is: 'wake', ...(isFront && { first: { experiment: front, untilUs: neededUs(beginsUs, slow) } }) };
worker.postMessage(wake);
/** Settled once the worker is at work. While the page is busy none can start, and to draw all for the first time takes long. */
export const awake = new Promise((goOn) => {
  for (const sign of ['message', 'error']) worker.addEventListener(sign, goOn, { once: true });
});
