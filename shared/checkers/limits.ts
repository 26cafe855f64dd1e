/** The tuned constants of the checkers, each with its reason. A limit that follows from a setting is not here. */
import { milliseconds, seconds } from '../time.ts';

/** Retransmission hides a loss of up to this share: nine losses in a row take ten seconds, with a probability of 1e-9. */
export const toleratedShare = 0.1;
/** In ppm. Timers run on a counter with the configured drift, and timeouts have room for this much. */
export const toleratedTimerDrift = 10_000;
/** A heartbeat is late if it uses more than this share of the detector's margin. The rest is for the drift of timers. */
export const lateShare = 0.9;
/** A recorded fault is kept for this long after its end. It is the longest duration that a fault can be given. */
export const faultRetention = seconds(600);
/** A broken assumption is kept for this long after its end. No default time limit reaches further back. */
export const assumptionRetention = seconds(120);
/** Records of one broken assumption that are this close are merged, so that a burst of losses is reported once. */
export const mergeGap = milliseconds(100);
/** A violation that recurs within this time still lasts. It spans several critical sections, and a round of the clocks. */
export const recurrenceGap = seconds(3);
/** The violations to retain for each verdict that a late report can still change. It only bounds the memory. */
export const maxRetainedViolations = 50;
/** The events of one election to retain. It bounds the memory of an election that never ends. */
export const maxElectionEvents = 5_000;
