/**
 * Chooses the span of true time that a replay shows, so that the viewer sees what led to an event. Also chooses the
 * slow speed at which the replay lasts closest to eight seconds.
 */
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import { speeds } from './playback.ts';

export interface Replay {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly speed: number;
}

const targetDurationUs = 8_000_000;
/** The extra time shown before and after the span. */
const paddingUs = 25_000;
/** The maximum time from the start of an election until a node has won it. */
const maxElectionUs = 2_500_000;
const startKinds: ReadonlySet<string> = new Set(['election.started', 'mutex.requested']);
/** The maximum time from a crash until the node is shown as down. */
const crashDetectionUs = 500_000;
const crashKinds: ReadonlySet<string> = new Set(['node.silent', 'node.stopped']);

/** `events` are the events before and around `atUs`, in order of true time. */
export function replayOf(atUs: number, events: readonly ConsoleEvent[]): Replay {
  const before = events.filter(({ trueUs }) => trueUs <= atUs && trueUs >= atUs - maxElectionUs);
  const elected = before.some(({ kind, trueUs }) => kind === 'election.elected' && trueUs >= atUs - paddingUs);
  const newest = (kinds: ReadonlySet<string>, withinUs: number) =>
    before.findLast(({ kind, trueUs }) => kinds.has(kind) && trueUs >= atUs - withinUs);
  const firstEvent = elected
    ? before.find(({ kind }) => kind === 'election.started')
    : (newest(crashKinds, crashDetectionUs) ?? newest(startKinds, 4 * paddingUs));
  const fromUs = (firstEvent?.trueUs ?? atUs) - paddingUs;
  const untilUs = atUs + 2 * paddingUs;
  const distanceFromTarget = (speed: number): number => Math.abs((untilUs - fromUs) / speed - targetDurationUs);
  return {
    fromUs,
    untilUs,
    speed: speeds
      .filter((speed) => speed < 1)
      .reduce((a, b) => (distanceFromTarget(b) < distanceFromTarget(a) ? b : a)),
  };
}
