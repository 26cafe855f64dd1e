/** Keeps a picture still for long enough to read it, although its subject changes many times a second. */

/** In microseconds at normal speed. */
export const steadyUs = 6_000_000;
/** A pause moves the playhead by less than this from the instant of the last render. */
const maxPauseMoveUs = 1_000_000;

/** The playback, as one render sees it. */
interface Playhead {
  readonly atUs: number;
  readonly speed: number;
  /** Changes whenever the user moves or pauses the playhead. */
  readonly moved: number;
  readonly isStill: boolean;
}

/** A picture is `exact` if it follows the playhead, `frozen` by Pause, or `steady` while the playback runs. */
type Mode = 'exact' | 'frozen' | 'steady';

export interface Render<T> {
  readonly value: T;
  /** When `value` was computed. */
  readonly sinceUs: number;
  readonly playhead: Playhead;
  readonly mode: Mode;
}

const isPause = (before: Playhead, now: Playhead): boolean =>
  !before.isStill && Math.abs(now.atUs - before.atUs) < maxPauseMoveUs;

function chooseMode(now: Playhead, last: Render<unknown> | undefined): Mode {
  if (now.speed < 1) return 'exact';
  if (!now.isStill) return 'steady';
  if (last === undefined) return 'exact';
  if (now.moved === last.playhead.moved) return last.mode === 'exact' ? 'exact' : 'frozen';
  return isPause(last.playhead, now) ? 'frozen' : 'exact';
}

const isRecent = ({ playhead, sinceUs }: Render<unknown>, now: Playhead): boolean =>
  now.moved === playhead.moved && now.atUs >= sinceUs && now.atUs - sinceUs < steadyUs * now.speed;

/**
 * Keeps the same result of `compute` for `steadyUs`, unless `isUrgent` prefers a newer one. Pause keeps the result.
 * After a jump of the paused playhead, and in slow motion, `isExact` is true, and the result follows the playhead.
 */
export function renderSteadily<T>(
  last: Render<T> | undefined,
  playhead: Playhead,
  compute: (isExact: boolean) => T,
  isUrgent: (next: T, shown: T) => boolean,
): Render<T> {
  const mode = chooseMode(playhead, last);
  const next = compute(mode === 'exact');
  const keeps = (shown: Render<T>): boolean =>
    mode === 'frozen' || (mode === 'steady' && isRecent(shown, playhead) && !isUrgent(next, shown.value));
  const { value, sinceUs } = last !== undefined && keeps(last) ? last : { value: next, sinceUs: playhead.atUs };
  return { value, sinceUs, playhead, mode };
}
