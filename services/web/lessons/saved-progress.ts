/** Keeps a lesson's progress with its entry in the browser's history. A link to the lesson begins it again. */
import { store } from '../data/state/model.ts';
import { savedLesson, saveLesson } from '../data/state/navigation.ts';
import { isSimulated } from '../data/state/simulated.ts';
import { assignRoles, type Lesson } from './lesson.ts';
import type { LessonProgress } from './progress.ts';

interface Saved extends Omit<LessonProgress, 'lesson' | 'roles'> {
  readonly key: string;
}

/** The steps do not apply to another console. */
const keyOf = ({ name }: Lesson): string => `${name} ${isSimulated ? 'simulated' : store.hello.peek()?.epoch}`;

export function saveProgress({ lesson, roles, ...progress }: LessonProgress): void {
  saveLesson(JSON.stringify({ ...progress, key: keyOf(lesson) } satisfies Saved));
}

export function readProgress(lesson: Lesson): LessonProgress | undefined {
  const { key, ...progress } = JSON.parse(savedLesson() ?? '{}') as Saved;
  const roles = key === keyOf(lesson) ? assignRoles(progress.start) : undefined;
  return roles && { ...progress, lesson, roles };
}
