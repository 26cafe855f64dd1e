/** Runs a lesson on the live cluster, and stores its progress, because the lesson's faults outlast a reload. */

import { untracked } from '@preact/signals';
import { operatorCapabilities, sendCommand } from '../data/control/operator.ts';
import { store } from '../data/state/model.ts';
import { storage } from '../data/storage/storage.ts';
import { assignRoles, type Lesson, type LessonCluster } from './lesson.ts';
import type { LessonProgress } from './progress.ts';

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
    if (operatorCapabilities.peek() !== null)
      for (const command of commands)
        void sendCommand(command, { reportsSuccess: false }).then((ok) => ok || onRefusal());
    return snapshots.last?.atUs ?? 0;
  },
  close() {
    playback.toLive();
    storage.tab.remove(storageKey);
  },
};

const storageKey = 'lockstep.lesson';

interface Stored extends Omit<LessonProgress, 'lesson' | 'roles'> {
  readonly name: string;
  /** Identifies the console. The steps do not apply to another one. */
  readonly epoch: number | undefined;
}

export function storeProgress({ lesson: { name }, roles, ...progress }: LessonProgress): void {
  const stored: Stored = { ...progress, name, epoch: store.hello.peek()?.epoch };
  storage.tab.write(storageKey, JSON.stringify(stored));
}

/** Returns where this tab was in the lesson before a reload, and the cluster on which to go on. */
export function restoreProgress(lesson: Lesson): readonly [LessonProgress, LessonCluster] | undefined {
  const { name, epoch, ...progress } = JSON.parse(untracked(() => storage.tab.read(storageKey)) ?? '{}') as Stored;
  const roles = name === lesson.name && epoch === store.hello.peek()?.epoch && assignRoles(progress.start);
  if (!roles) return undefined;
  const hasBacklog = (): boolean => (snapshots.last?.atUs ?? 0) > snapshots.sinceUs + backlogUs;
  return [
    { ...progress, lesson, roles },
    { ...liveCluster, knownUs: () => (hasBacklog() ? liveCluster.knownUs() : undefined) },
  ];
}
