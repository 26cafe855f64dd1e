/** Runs an operator's lesson on the live cluster. */

import { sendCommand } from '../data/control/operator.ts';
import { store } from '../data/state/model.ts';
import type { LessonCluster } from './lesson.ts';

const { playback, snapshots } = store;
/** A page that has just opened receives the earlier events and messages within this time. */
const backlogUs = 1_000_000;

export const liveCluster: LessonCluster = {
  startUs: () => playback.live(performance.now()),
  // All nodes have reported their events up to the live position.
  knownUs: () => playback.live(performance.now()),
  send(commands, _, onRefusal) {
    // A command names the term that the operator sees, so the display must be current.
    playback.toLive();
    store.updateDisplay(performance.now());
    for (const command of commands)
      void sendCommand(command, { reportsSuccess: false }).then((ok) => ok || onRefusal());
    return snapshots.last?.atUs ?? 0;
  },
  close: () => playback.toLive(),
};

const hasBacklog = (): boolean => snapshots.last !== undefined && snapshots.last.atUs > snapshots.sinceUs + backlogUs;

/** For a lesson that goes on after a reload. */
export const resumedCluster: LessonCluster = {
  ...liveCluster,
  knownUs: () => (hasBacklog() ? liveCluster.knownUs() : undefined),
};
