/** The tuned constants of the checkers, each with its reason. A limit that follows from a setting is not here. */

import { milliseconds, seconds } from '../core/time.ts';
import type { LimitSettings } from '../runtime/clock-limits.ts';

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
/** Real nodes apply their parts of one command within this time. */
export const maxCommandSpread = seconds(1);
/** A violation that recurs within this time still lasts. It spans several critical sections, and a round of the clocks. */
export const recurrenceGap = seconds(3);
/** The violations to retain for each verdict that a late report can still change. It only bounds the memory. */
export const maxRetainedViolations = 50;
/** The events of one election to retain. It bounds the memory of an election that never ends. */
export const maxElectionEvents = 5_000;
/** The shortest time between two searches for a calm period. It only bounds the work. */
export const minLookInterval = seconds(1);
/** After this many consecutive losses, a link counts as delivering nothing. */
export const deadLinkLosses = 4;
/** How many recent messages per link are retained to detect duplicates. */
export const duplicateWindow = 1_000;
/** A renewal has half of the lease for its two messages. It is in time if each takes less than this share. */
export const maxShareOfLease = 0.2;

// Clocks

/** The number of periods for which readings of a faulty clock still have an effect. */
export const aftermathPeriods = 10;
/**
 * The slew rates that the manual promises, in ppm. They are stated here, so that a wrong correction policy cannot lower
 * them. A clock must gain at least half of what drift leaves of its rate.
 */
export const promisedSlew = { follower: 50_000, leader: 500 };
/** With large drifts, a leader slews at 2.5 rho. */
export const promisedLeaderSlew = ({ drifts, berkeley }: LimitSettings): number =>
  drifts === 'large'
    ? Math.min(Math.max(2.5 * berkeley.rho, promisedSlew.leader), promisedSlew.follower)
    : promisedSlew.leader;
/** A real node also needs time to handle a message, which the message's delay does not include. */
export const handlingTime = milliseconds(5);
/** The lag may reach this many time limits of `clock.progress`: one to be corrected, and one for a refused correction. */
export const lagLimits = 2;
/** A clock may seem to go back by this much, because its readings are rounded to whole microseconds. */
export const roundingUs = 3;
/** The built-in algorithms step only in this many first corrections. A wrong correction policy cannot raise it here. */
export const steppedCorrections = 3;
/** A follower is overdue after this many periods without a correction. */
export const overduePeriods = 5;
/** A shorter period counts as this long, because a busy machine can delay a node for several short periods. */
export const minPeriod = seconds(2);
/** A running node sends or receives in every period. After this many silent periods, it may be paused. */
export const silentPeriods = 2;
/** How often the clocks' time limits are checked. */
export const clockCheckInterval = seconds(1);

// Elections

/** More elections than this on one node within a minute are a storm. */
export const maxElectionsPerMinute = 20;
/** An upper bound on the ring messages in flight at once. */
export const maxInFlight = 4_096;
/**
 * A detector may adapt its timeout up to this many heartbeat intervals. The limit is stated here, and not taken from
 * the detector, because a mistake in the detector's timeout would otherwise move the limit too.
 */
export const maxSilentIntervals = 12;

// Switches

/** A switch must reach every member within this many heartbeat intervals, which leaves room for tolerated losses. */
export const switchHeartbeats = 20;
/** The time limit is at least this long. A cluster without heartbeats repeats a switch once a second. */
export const minSwitchTime = seconds(15);

// Locks

/**
 * The maximum number of entries that wait to be checked. If there are more, the missing events of the oldest entries
 * are assumed to be lost.
 */
export const maxOpenEntries = 500;
/** The changes of leader to retain as causes of an overlap. It only bounds the memory. */
export const maxLeaderships = 20;
/**
 * A refused node asks the leader for the restart with one message, which is not retransmitted. On links that lose
 * frames, this many nodes in a row may be refused.
 */
export const maxRefusalsWithLoss = 9;
/** Within this many heartbeat intervals, a crash is detected and the other nodes continue. */
export const detectionHeartbeats = 40;
/** The messages that may follow each other in a wait, for each member. */
export const messagesPerMember = 12;
/** How often the waits are checked, in the time of the history. */
export const waitCheckInterval = milliseconds(250);
/** A wait may last for this many critical sections of each member. */
export const maxRounds = 2;
/**
 * How late the ledger's event for a write may arrive. Broken assumptions are kept for longer than this, so they can
 * still explain a missing event.
 */
export const maxReportDelay = seconds(60);
