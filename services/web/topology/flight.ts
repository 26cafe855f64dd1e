/**
 * Where a message is at an instant, and how it is drawn. Nothing is drawn that did not happen.
 *
 * Most messages take less time than one frame of a screen. Shown at full speed they are streaks along their whole way, which fade. Slow
 * motion makes them dots, each at the very part of its way that it has come. One that never arrived stands where it ended.
 */
import type { Message } from '../history/messages.ts';

export interface Flight {
  readonly is: 'streak' | 'dot' | 'lost' | 'cut' | 'unanswered' | 'flying';
  /** The part of its way that it has come, from 0 to 1. */
  readonly part: number;
  /** From 1 to 0 as it fades. */
  readonly strength: number;
}

/** What takes less time on the screen is a streak, and fades for so long. In milliseconds of the viewer's. */
const shortMs = 120;
const fadeMs = 350;
/** How long the end of what never arrived is seen. */
const endMs = 700;
/** Where the end of a lost message is drawn. Nobody knows how far it came. */
const lostPart = 0.6;
/** Where one is drawn that has not arrived yet, and of which nobody knows when it will. */
const flyingPart = 0.15;

/** `speed` is how much true time passes in one second of the viewer's. Where the playhead stands still, every message is a dot. */
export function flightAt({ sentUs, delayUs, fate }: Message, atUs: number, speed: number, isStill: boolean): Flight | undefined {
  const agoUs = atUs - sentUs;
  if (agoUs < 0) return undefined;
  const agoMs = agoUs / 1_000 / speed;
  if (fate === 'lost' || fate === 'cut' || fate === 'unanswered') {
    const strength = 1 - agoMs / endMs;
    return strength <= 0 ? undefined : { is: fate, part: fate === 'lost' ? lostPart : fate === 'cut' ? 0.5 : 1, strength };
  }
  if (fate === 'flying') return { is: 'flying', part: flyingPart, strength: 1 };
  if (!isStill && delayUs / 1_000 / speed < shortMs) {
    const strength = 1 - agoMs / fadeMs;
    return strength <= 0 ? undefined : { is: 'streak', part: 1, strength };
  }
  return agoUs > delayUs ? undefined : { is: 'dot', part: delayUs === 0 ? 1 : agoUs / delayUs, strength: 1 };
}
