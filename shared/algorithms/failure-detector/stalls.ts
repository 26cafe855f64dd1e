/**
 * Constants for timers that fire late. While a node is paused, its messages queue up, and an overdue timer may fire
 * before they are handled. So a late timer that would treat silence as a failure is set again for a short time.
 */
import { milliseconds } from '../../core/time.ts';

/** A timer that fires later than this was delayed by a pause of the node itself. */
export const maxTimerLateness = milliseconds(20);
/** Long enough to handle the queued messages. */
export const catchUpDelay = milliseconds(10);
