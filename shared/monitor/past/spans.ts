/** How long the monitor keeps the past for viewers, in microseconds. */
import { retentionUs } from '../frames/rare-events.ts';

/** A viewer's playhead is a little behind the newest snapshot. */
const marginUs = 2_000_000;

export const rareSpanUs = retentionUs + marginUs;
/** The timelines of the web UI show one minute. */
export const frequentSpanUs = 60_000_000 + marginUs;
