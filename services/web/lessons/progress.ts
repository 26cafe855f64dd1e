/** The progress of the running lesson. This file is separate from the lessons and their player, which are loaded after the first render. */
import { signal } from '@preact/signals';
import type { Lesson, Roles, StepResult } from './lesson.ts';

/** What a finished step showed. For a question, `text` is the question, and `prediction` is the user's choice unless it was skipped. */
export interface StepRecord extends StepResult {
  readonly fromUs: number;
  readonly prediction?: string | undefined;
}

export interface LessonProgress {
  readonly lesson: Lesson;
  readonly roles: Roles;
  readonly records: readonly StepRecord[];
  /** The displayed step. It is still open if it has no record. The index after the last step shows the assignment. */
  readonly index: number;
  /** The true time of the last commands, or of the start, and the step that sent them. */
  readonly sinceUs: number;
  readonly commandsIndex?: number;
}

export const lessonProgress = signal<LessonProgress | undefined>(undefined);
export const isLessonListOpen = signal(false);
