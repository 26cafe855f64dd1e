/**
 * Runs a lesson's cluster in the browser tab. The player loads this file only there, because it starts the simulation
 * worker.
 */
import { effect } from '@preact/signals';
import type { OperatorCommand } from '../data/control/commands.ts';
import { recording } from '../data/playback/run-progress.ts';
import { labErrors } from '../data/simulation/errors.ts';
import type { Experiment } from '../data/simulation/experiment/experiment.ts';
import { withParsedFile } from '../data/simulation/scenario-file.ts';
import { addEdit, experiment, openLessonRun, runResult, usersExperiment } from '../data/simulation/source.ts';
import { lessonName, store } from '../data/state/model.ts';
import { commandDelayUs } from './clusters.ts';
import type { Lesson } from './lesson.ts';

export interface LessonCluster {
  /** The end of the run. It is `undefined` while the run is being computed. */
  endUs(): number | undefined;
  /** Adds commands to the run, and returns their time. `afterUs` is the end of the previous part. */
  send(commands: readonly OperatorCommand[], afterUs: number): number;
  close(): void;
}

/** Reads the lesson's scenario. The returned function opens its run. */
export async function prepareSimulation(lesson: Lesson): Promise<() => LessonCluster> {
  const read = await withParsedFile({ ok: true, shared: lesson.experiment });
  if (!read.ok) {
    lessonName.value = undefined;
    labErrors.value = [read.error];
  }
  return () => simulate(lesson, read.ok ? read.shared : lesson.experiment);
}

function simulate({ keeps, startUs }: Lesson, wanted: Experiment): LessonCluster {
  const chosen = keeps !== undefined && usersExperiment().instead?.[keeps];
  openLessonRun({ ...wanted, instead: { ...wanted.instead, ...(chosen && { [keeps]: chosen }) } });
  store.playback.seek(startUs);
  const isOpen = (): boolean => experiment.value.scenario === wanted.scenario && recording.value === undefined;
  // The steps do not apply to another run, so opening one ends the lesson.
  const stopWatching = effect(() => {
    if (!isOpen()) lessonName.value = undefined;
  });
  return {
    endUs: () => runResult.peek()?.spanUs,
    send(commands, afterUs) {
      const atUs = afterUs + commandDelayUs;
      for (const { verb, args } of commands) addEdit([verb, ...args].join(' '), atUs);
      return atUs;
    },
    close: stopWatching,
  };
}
