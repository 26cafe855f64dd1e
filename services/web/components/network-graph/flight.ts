/**
 * Computes where a message is at a given time and how to draw it. Only real messages are drawn.
 *
 * Most messages arrive in less time than one screen frame. So at full speed, a message is drawn as a streak: a fading
 * line along its whole path. In slow motion it is a dot at its current position. A message that never arrived is drawn
 * where it ended.
 */
import type { Message } from '../../data/history/messages.ts';

export interface Flight {
  readonly is: 'streak' | 'dot' | 'lost' | 'cut' | 'unanswered' | 'flying';
  /** The fraction of the path that the message has covered, from 0 to 1. */
  readonly progress: number;
  /** Falls from 1 to 0 as the message fades. */
  readonly opacity: number;
}

/**
 * A message that takes less than `maxStreakMs` on screen is a streak, which fades over `fadeMs`. Both are in the
 * viewer's real time.
 */
const maxStreakMs = 120;
const fadeMs = 350;
/** How long a message that never arrived stays visible. */
const undeliveredFadeMs = 700;
/** The position at which a lost message is drawn. Its real position is unknown. */
const lostProgress = 0.6;
/** The position of a message that is still in transit and whose arrival time is unknown. */
const inTransitProgress = 0.15;

/**
 * `speed` is the true time that passes per second of real time. While playback is paused, messages are dots, never
 * streaks.
 */
export function flightAt(
  { sentUs, delayUs, outcome }: Message,
  atUs: number,
  speed: number,
  isPaused: boolean,
): Flight | undefined {
  const agoUs = atUs - sentUs;
  if (agoUs < 0) return undefined;
  const agoMs = agoUs / 1_000 / speed;
  if (outcome === 'lost' || outcome === 'cut' || outcome === 'unanswered') {
    const opacity = 1 - agoMs / undeliveredFadeMs;
    return opacity <= 0
      ? undefined
      : { is: outcome, progress: outcome === 'lost' ? lostProgress : outcome === 'cut' ? 0.5 : 1, opacity };
  }
  if (outcome === 'flying') return { is: 'flying', progress: inTransitProgress, opacity: 1 };
  if (!isPaused && delayUs / 1_000 / speed < maxStreakMs) {
    const opacity = 1 - agoMs / fadeMs;
    return opacity <= 0 ? undefined : { is: 'streak', progress: 1, opacity };
  }
  return agoUs > delayUs ? undefined : { is: 'dot', progress: delayUs === 0 ? 1 : agoUs / delayUs, opacity: 1 };
}
