/**
 * Computes where a message is at a given time and how to draw it. Only real messages are drawn.
 *
 * Most messages take less than one screen frame. At full speed, a message is a fading streak along its whole path. In slow motion it is a dot at its
 * current position. A message that never arrived is drawn where it ended.
 */
import type { Message } from '../history/messages.ts';

export interface Flight {
  readonly is: 'streak' | 'dot' | 'lost' | 'cut' | 'unanswered' | 'flying';
  /** The fraction of the path that the message has covered, from 0 to 1. */
  readonly part: number;
  /** Falls from 1 to 0 as the message fades. */
  readonly strength: number;
}

/** A message that takes less than `maxStreakMs` on screen is a streak, which fades over `fadeMs`. Both are in the viewer's real time. */
const maxStreakMs = 120;
const fadeMs = 350;
/** How long a message that never arrived stays visible. */
const undeliveredFadeMs = 700;
/** The position at which a lost message is drawn. Its real position is unknown. */
const lostProgress = 0.6;
/** The position of a message that is still in transit and whose arrival time is unknown. */
const inTransitProgress = 0.15;

/** `speed` is the true time that passes per second of real time. While playback is paused, messages are dots, never streaks. */
export function flightAt({ sentUs, delayUs, fate: outcome }: Message, atUs: number, speed: number, isPaused: boolean): Flight | undefined {
  const agoUs = atUs - sentUs;
  if (agoUs < 0) return undefined;
  const agoMs = agoUs / 1_000 / speed;
  if (outcome === 'lost' || outcome === 'cut' || outcome === 'unanswered') {
    const strength = 1 - agoMs / undeliveredFadeMs;
    return strength <= 0 ? undefined : { is: outcome, part: outcome === 'lost' ? lostProgress : outcome === 'cut' ? 0.5 : 1, strength };
  }
  if (outcome === 'flying') return { is: 'flying', part: inTransitProgress, strength: 1 };
  if (!isPaused && delayUs / 1_000 / speed < maxStreakMs) {
    const strength = 1 - agoMs / fadeMs;
    return strength <= 0 ? undefined : { is: 'streak', part: 1, strength };
  }
  return agoUs > delayUs ? undefined : { is: 'dot', part: delayUs === 0 ? 1 : agoUs / delayUs, strength: 1 };
}
