/** Derives from a history the intervals in which a node was down, was the leader, waited for the lock, and so on. */
import type { HistoryEvent } from '../../runtime/history.ts';

/** In drawing order: a later kind covers an earlier one. */
export const activityKinds = ['down', 'paused', 'elects', 'polls', 'waits', 'leads', 'inside', 'expired'] as const;
export type ActivityKind = (typeof activityKinds)[number];

export interface Activity {
  readonly kind: ActivityKind;
  readonly node: number;
  readonly fromUs: number;
  /** Infinite if the activity lasts to the end of the history. */
  untilUs: number;
}

interface Change {
  readonly ends?: readonly ActivityKind[];
  readonly starts?: ActivityKind;
}

function changeOf(event: HistoryEvent): Change {
  switch (event.kind) {
    case 'node.started':
      return { ends: activityKinds };
    case 'node.stopped':
      return { ends: activityKinds, starts: 'down' };
    case 'election.started':
      return { ends: ['elects'], starts: 'elects' };
    case 'election.elected':
      return event.leader === event.node
        ? { ends: ['elects', 'leads'], starts: 'leads' }
        : { ends: ['elects', 'leads', 'polls'] };
    case 'election.stepped-down':
      return { ends: ['leads', 'polls'] };
    case 'berkeley.round-started':
      return { ends: ['polls'], starts: 'polls' };
    case 'berkeley.round-finished':
    case 'berkeley.round-refused':
      return { ends: ['polls'] };
    case 'mutex.requested':
      return { ends: ['waits'], starts: 'waits' };
    case 'mutex.entered':
      return { ends: ['waits', 'inside'], starts: 'inside' };
    case 'mutex.lapsed':
      return { ends: ['expired'], starts: 'expired' };
    case 'mutex.exited':
      return { ends: ['inside', 'expired'] };
    default:
      return {};
  }
}

/**
 * A node reports a pause when it resumes, as the gap since its last heartbeat. It may have run for a part of that gap,
 * so the pause is the longest time in it without an event. `index` is that of the report.
 */
function pauseBefore(
  history: readonly HistoryEvent[],
  index: number,
  node: number,
  atUs: number,
  gapUs: number,
): Activity {
  let pause: Activity = { kind: 'paused', node, fromUs: atUs, untilUs: atUs };
  for (let i = index - 1, untilUs = atUs; untilUs > atUs - gapUs; i -= 1) {
    const event = history[i];
    if (event !== undefined && event.node !== node) continue;
    const fromUs = Math.max(atUs - gapUs, event?.trueUs ?? -Infinity);
    if (untilUs - fromUs > pause.untilUs - pause.fromUs) pause = { ...pause, fromUs, untilUs };
    untilUs = fromUs;
  }
  return pause;
}

/**
 * `history` must be ordered by true time, and have a start and a stop for each incarnation. Each of `nodes` is down
 * until its first start.
 */
export function activitiesIn(history: readonly HistoryEvent[], nodes: readonly number[]): readonly Activity[] {
  const activities = nodes.map((node): Activity => ({ kind: 'down', node, fromUs: -Infinity, untilUs: Infinity }));
  const latest = new Map(activities.map((activity) => [`${activity.node} down`, activity]));
  for (const [i, event] of history.entries()) {
    const { node, trueUs } = event;
    if (event.kind === 'heartbeat.stalled') activities.push(pauseBefore(history, i, node, trueUs, event.gap));
    const { ends = [], starts } = changeOf(event);
    for (const kind of ends) {
      const activity = latest.get(`${node} ${kind}`);
      if (activity !== undefined) activity.untilUs = Math.min(activity.untilUs, trueUs);
    }
    if (starts === undefined) continue;
    const started = { kind: starts, node, fromUs: trueUs, untilUs: Number.POSITIVE_INFINITY };
    activities.push(started);
    latest.set(`${node} ${starts}`, started);
  }
  return activities;
}
