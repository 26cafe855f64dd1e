/**
 * The progress of the running lesson. This file is separate from the lessons and their player, which are loaded after
 * the first render.
 */
import { signal } from '@preact/signals';
import type { Lesson, LessonStep, Roles } from './lesson.ts';

export interface LessonProgress {
  readonly lesson: Lesson;
  readonly roles: Roles;
  /** The steps of the finished parts. */
  readonly steps: readonly LessonStep[];
  /** The user's choices, by the index of their question. */
  readonly predictions: Readonly<Record<number, string>>;
  /** The displayed step. The index after the last step waits for the next part, or ends the lesson if there is none. */
  readonly index: number;
  /** The index of the next part, and whether its commands are in the run. */
  readonly partIndex: number;
  readonly isSent: boolean;
  /** The true time of the last commands, or of the start, and the end of the last part. */
  readonly sinceUs: number;
  readonly endUs: number;
}

export const lessonProgress = signal<LessonProgress | undefined>(undefined);
export const isLessonListOpen = signal(false);
