/** What the front page shows, and from which instant on. */
import type { Experiment } from './experiment.ts';

/**
 * A token that goes round all the time, over links so long that where time passes slowly it is always on its way. By this seed no fifth of a
 * second of the viewer's passes in the first half minute in which no message is.
 */
export const front: Experiment = {
  scenario: { nodes: 5, thinkMs: 2_000, delay: 'uniform:20ms:60ms' },
  seed: 15,
  instead: { mutex: 'token-ring' },
  edits: [],
};
/** Somebody leads by then, and has just asked all the others for their clocks. */
export const beginsUs = 1_002_000;
/** Slow enough to follow a message on its way. */
export const slow = 0.05;

/** It goes on for about so long, in seconds of the viewer's, while the rest of a run is still computed. */
const aheadS = 0.3;
/** By then it is known of most messages under way what becomes of them. */
const knownUs = 60_000;
/** Up to which instant a page that shows `showUs` has to know a run. */
export const neededUs = (showUs: number, speed: number): number => showUs + Math.max(knownUs, 1e6 * aheadS * Math.min(1, speed));
