/** The simulated run on the site's landing page, and its playback settings. */
import type { Experiment } from './experiment.ts';

/**
 * A token ring over slow links, so that slow playback nearly always shows a message in transit. With this seed, every period without a message on the
 * screen is shorter than 0.2 s, during the first 30 s of playback.
 */
export const landingExperiment: Experiment = {
  scenario: { nodes: 5, thinkMs: 2_000, delay: 'uniform:20ms:60ms' },
  seed: 15,
  instead: { mutex: 'token-ring' },
  edits: [],
};
/** At this time a leader exists and has just asked the other nodes for their clocks. */
export const landingStartUs = 1_002_000;
/** Slow enough to follow a message with the eye. */
export const landingSpeed = 0.05;

/** The seconds of playback that are computed before anything is shown. The rest of the run is computed meanwhile. */
const bufferS = 0.3;
/** A run is computed at least this far beyond the displayed time. By then, most messages in transit have been delivered or dropped. */
const minLookaheadUs = 60_000;
/** Returns the time up to which a run must be computed in order to show `showUs`. */
export const requiredUntilUs = (showUs: number, speed: number): number => showUs + Math.max(minLookaheadUs, 1e6 * bufferS * Math.min(1, speed));
