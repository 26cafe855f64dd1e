/** Which part of true time to show again, to see how something came about: at the slow speed of the transport bar by which it lasts nearest to eight seconds. */
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';
import { speeds } from './playback.ts';

export interface Replay {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly speed: number;
}

const lastsUs = 8_000_000;
/** What is seen before the first and after the last of it. */
const aroundUs = 25_000;
/** An election begins no longer than this before somebody has won it. */
const electionUs = 2_500_000;
const beginnings: ReadonlySet<string> = new Set(['election.started', 'mutex.requested']);
/** Who has crashed is shown as down no longer than this afterwards. */
const goneUs = 500_000;
const ends: ReadonlySet<string> = new Set(['node.silent', 'node.stopped']);

/** `told` are the events before and around `atUs`, in the order of true time. */
export function replayOf(atUs: number, told: readonly ConsoleEvent[]): Replay {
  const before = told.filter(({ trueUs }) => trueUs <= atUs && trueUs >= atUs - electionUs);
  const elected = before.some(({ kind, trueUs }) => kind === 'election.elected' && trueUs >= atUs - aroundUs);
  const newest = (kinds: ReadonlySet<string>, withinUs: number) =>
    before.findLast(({ kind, trueUs }) => kinds.has(kind) && trueUs >= atUs - withinUs);
  const begun = elected ? before.find(({ kind }) => kind === 'election.started') : (newest(ends, goneUs) ?? newest(beginnings, 4 * aroundUs));
  const fromUs = (begun?.trueUs ?? atUs) - aroundUs;
  const untilUs = atUs + 2 * aroundUs;
  const off = (speed: number): number => Math.abs((untilUs - fromUs) / speed - lastsUs);
  return { fromUs, untilUs, speed: speeds.filter((speed) => speed < 1).reduce((a, b) => (off(b) < off(a) ? b : a)) };
}
