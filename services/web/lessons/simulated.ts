/** Runs a lesson's cluster in the browser tab. The player loads this file only there, because it starts the simulation worker. */
import { effect } from '@preact/signals';
import { recording } from '../playback/run-progress.ts';
import { addEdit, experiment, openRun, runResult } from '../simulation/source.ts';
import { lessonName, store } from '../state/model.ts';
import { commandDelayUs } from './clusters.ts';
import { lessons } from './index.ts';
import type { Lesson, LessonCluster } from './lesson.ts';

export function simulateLesson({ experiment: wanted, keeps, startUs }: Lesson): LessonCluster {
  const { scenario, instead } = experiment.peek();
  const isUsersRun = lessons.every((lesson) => lesson.experiment.scenario !== scenario);
  const chosen = keeps !== undefined && isUsersRun && instead?.[keeps];
  openRun({ ...wanted, instead: { ...wanted.instead, ...(chosen && { [keeps]: chosen }) } });
  store.playback.seek(startUs);
  return {
    startUs: () => startUs,
    knownUs: () => runResult.peek()?.spanUs,
    send(commands, afterUs) {
      const atUs = afterUs + commandDelayUs;
      for (const { verb, args } of commands) addEdit([verb, ...args].join(' '), atUs);
      return atUs;
    },
    // The steps do not apply to another run, so opening one ends the lesson.
    close: effect(() => {
      if (experiment.value.scenario !== wanted.scenario || recording.value !== undefined) lessonName.value = undefined;
    }),
  };
}
