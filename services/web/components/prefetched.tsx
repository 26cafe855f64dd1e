/** The components that are loaded as one chunk, right after the first render. */
export { Legend } from './legend.tsx';
export { LessonPanel } from './panels/lesson.tsx';
export { LessonDialog } from './panels/lesson-list.tsx';
