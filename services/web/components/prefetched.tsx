/** The components that are downloaded together, as one file, right after the first render. */

export { LessonDialog } from '../lessons/list.tsx';
export { LessonScreen } from '../lessons/screen.tsx';
export { Legend } from './legend.tsx';
