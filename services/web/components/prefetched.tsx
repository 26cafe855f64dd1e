/** The components that are downloaded together, as one file, right after the first render. */
export { Legend } from './legend.tsx';
export { LessonScreen } from './panels/lesson.tsx';
export { LessonDialog } from './panels/lesson-list.tsx';
